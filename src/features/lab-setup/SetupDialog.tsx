/** The dialog that sets up a new run: cluster, starting state, network and options. */
import { type FormEvent, type ReactElement, useEffect, useMemo, useRef, useState } from 'react';
import { latest } from '../../simulator/drivers/run.ts';
import { messageOf } from '../../engine/words.ts';
import type { Options, World } from '../../engine/world.ts';
import { stateModelOf } from '../../protocols/kit/states/model.ts';
import { Button } from '../../views/ui/Button.tsx';
import { Dialog } from '../../views/ui/Dialog.tsx';
import { type Lab, startingWorld } from '../../app/lab/open-lab.ts';
import { ClusterFields } from './ClusterFields.tsx';
import { type Draft, draftOf, networkOptionsOf, startOptionsOf } from './draft.ts';
import { NetworkFields } from './NetworkFields.tsx';
import { openStart } from '../../playback/lab/open-setup.ts';
import { OptionFields } from './OptionFields.tsx';
import type { StateOrigin } from '../../playback/lab/reach-state.ts';
import { StateFields } from './StateFields.tsx';
import type { SetupDialogProps } from '../../app/lab/side-tools.ts';
import './setup.css';

interface Preview {
  readonly world?: World | undefined;
  readonly origin?: StateOrigin | undefined;
  /** Why no run can start. */
  readonly problem?: string;
}

/** The pause in typing after which the state is checked, in ms. */
const CHECK_DELAY = 200;

/** Closing the dialog keeps what was typed. */
const drafts = new WeakMap<Lab, Draft>();

function previewOf({ protocol, scenario, seed }: Lab, options: Options | undefined): Preview {
  if (!options) return {};
  try {
    const { run, origin } = openStart(protocol, scenario, seed, options);
    return run
      ? { world: latest(run).world, origin }
      : { origin, problem: 'To start, change the state to one that a run produces.' };
  } catch (error) {
    return { problem: `${messageOf(error)}.` };
  }
}

export function SetupDialog({ lab, onStart, onClose }: SetupDialogProps): ReactElement {
  const { protocol } = lab;
  const form = useRef<HTMLFormElement>(null);
  const [draft, setDraft] = useState(() => drafts.get(lab) ?? draftOf(lab, startingWorld(lab)));
  const { nodes, options, rows } = draft;
  const wanted = useMemo(
    () => startOptionsOf(protocol, { nodes, options, rows }),
    [protocol, nodes, options, rows],
  );
  const [{ world, origin, problem }, setPreview] = useState(() => previewOf(lab, wanted));
  useEffect(() => {
    const timer = setTimeout(() => setPreview(previewOf(lab, wanted)), CHECK_DELAY);
    return () => clearTimeout(timer);
  }, [lab, wanted]);

  const onChange = (changes: Partial<Draft>): void => {
    const next = { ...draft, ...changes };
    drafts.set(lab, next);
    setDraft(next);
  };
  const start = (seed: number): void => {
    const invalid = form.current?.querySelector<HTMLElement>('[aria-invalid="true"]');
    if (invalid) return invalid.focus();
    const preview = previewOf(lab, wanted);
    if (!preview.world) return setPreview(preview);
    drafts.delete(lab);
    onStart(seed, { ...wanted, ...networkOptionsOf(draft, preview.world) });
  };
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    start(Number(draft.seed));
  };
  const model = stateModelOf(protocol);
  const shared = { lab, draft, onChange };
  return (
    <Dialog title="Setup" wide onClose={onClose}>
      <form ref={form} className="setup-form" noValidate onSubmit={submit}>
        <ClusterFields {...shared} world={world} />
        {model && model.kind in nodes && <StateFields {...shared} model={model} origin={origin} />}
        <NetworkFields {...shared} world={world} />
        <OptionFields {...shared} />
        <div className="setup-buttons flow">
          <Button type="submit" variant="primary">
            {world && origin && origin.kind !== 'reached' ? 'Start anyway' : 'Start'}
          </Button>
          <Button icon="dice" onClick={() => start(1 + Math.floor(Math.random() * 9999))}>
            New random seed
          </Button>
          {problem !== undefined && (
            <p className="setup-problem" role="alert">
              {problem}
            </p>
          )}
        </div>
      </form>
    </Dialog>
  );
}
