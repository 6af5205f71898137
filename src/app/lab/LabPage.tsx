/** The lab page, for free experiments with a cluster. */
import { type ReactElement, useEffect, useMemo, useRef, useState } from 'react';
import { atOnce } from '../../drivers/replay.ts';
import type { Protocol, Scenario } from '../../engine/protocol.ts';
import { writeProtocolOptions } from '../../player/scenario.ts';
import { Button } from '../../ui/Button.tsx';
import { LabColumn } from './LabColumn.tsx';
import { KeyEventDiagram } from './KeyEventDiagram.tsx';
import { pacedPlayer } from './lab-player.ts';
import { stateModelOf } from '../../protocols/state-models.ts';
import { CanFoldPanels } from '../workbench/panel-folding.ts';
import { ReplayProgress } from './ReplayProgress.tsx';
import { Workbench } from '../workbench/Workbench.tsx';
import { manualPlayer } from '../checker/manual-player.ts';
import { completeViewModel } from '../../views/complete-view-model.ts';
import { usePlayer, useTitle } from '../workbench/hooks.ts';
import { useShortcuts } from '../shell/keyboard.ts';
import { readRoute } from '../../links/route.ts';
import { labShortcuts } from '../controls/lab-shortcuts.ts';
import { usePage } from '../controls/usePage.ts';
import { findInFlight, type Options } from '../../engine/world.ts';
import type { Selection } from '../../views/selection.ts';
import { lazyPart } from '../../ui/lazy.tsx';
import { PageDialogs } from '../controls/PageDialogs.tsx';
import { isCustom, type Lab, type LabRoute, openingLab } from './open-lab.ts';
import { LabHeader } from './LabHeader.tsx';
import { useLabAddress } from './useLabAddress.ts';
import { useLabPanels } from './useLabPanels.ts';
import './lab.css';

const CheckerPane = lazyPart(async () => (await import('../checker/CheckerColumn.tsx')).CheckerColumn);
const SetupDialog = lazyPart(async () => (await import('./setup/SetupDialog.tsx')).SetupDialog);
const AskPanel = lazyPart(async () => (await import('./ask/AskPanel.tsx')).AskPanel);

/** Each earlier setup keeps its whole run in memory. */
const MAX_UNDO = 10;

export function LabPage({
  protocol,
  route,
}: {
  readonly protocol: Protocol;
  readonly route: LabRoute;
}): ReactElement {
  return (
    <ReplayProgress begin={() => openingLab(protocol, route)}>
      {(first) => <LabSwitcher first={first} />}
    </ReplayProgress>
  );
}

const keyOf = ({ scenario, seed, options }: Lab): string =>
  `${scenario.id} ${seed} ${JSON.stringify(options)}`;

/** Replaces the lab when the scenario, seed or options change, and keeps the earlier ones for undo. */
function LabSwitcher({ first }: { readonly first: Lab }): ReactElement {
  const hasChanged = useRef(false);
  const [labs, setLabs] = useState<readonly Lab[]>([first]);
  const lab = labs.at(-1)!;
  // The control that changed the setup is gone with the old lab.
  useEffect(() => {
    if (hasChanged.current && document.activeElement === document.body)
      document.querySelector<HTMLElement>('.lab-setup')?.focus();
  }, [lab]);
  const open = (scenario: Scenario, seed: number | undefined, options: Options): void => {
    // Keep the checker mode.
    const place = readRoute(window.location.hash);
    const next = atOnce(
      openingLab(lab.protocol, {
        page: 'lab',
        protocol: lab.protocol.id,
        scenario: scenario.id,
        seed,
        options: writeProtocolOptions(lab.protocol, scenario, options),
        userActions: '',
        mode: place.page === 'lab' && place.mode !== 'setup' ? (place.mode ?? '') : '',
      }),
    );
    // Close the old player only after the new lab has opened successfully.
    lab.player.close();
    const isRestart = keyOf(next) === keyOf(lab);
    hasChanged.current = !isRestart;
    setLabs([...(isRestart ? labs.slice(0, -1) : labs.slice(-MAX_UNDO)), next]);
  };
  return (
    <OpenLab
      key={keyOf(lab)}
      lab={lab}
      open={open}
      onUndo={labs.length > 1 ? () => setLabs(labs.slice(0, -1)) : undefined}
    />
  );
}

function OpenLab({
  lab,
  open,
  onUndo,
}: {
  readonly onUndo: (() => void) | undefined;
  readonly lab: Lab;
  readonly open: (scenario: Scenario, seed: number | undefined, options: Options) => void;
}): ReactElement {
  const { protocol, scenario, seed, options, player: clocked, start, warning } = lab;
  const place = useMemo(
    () => ({
      scenario: scenario.id,
      seed,
      options: writeProtocolOptions(protocol, scenario, options),
      start,
    }),
    [protocol, scenario, seed, options, start],
  );
  const { panel, checker, setChecker, onPanel, onChecker, onSuggestion } = useLabPanels(lab, place);
  const goal = checker?.mode === 'adversary' ? checker.goal : '';
  const isManual = goal !== '';
  const paced = useMemo(() => pacedPlayer(clocked), [clocked]);
  const player = useMemo(() => (isManual ? manualPlayer(clocked) : paced), [isManual, clocked, paced]);
  const state = usePlayer(player, Infinity);
  const page = usePage(player);
  const [arranging, setArranging] = useState(lab.tool === 'setup');
  const onSetup = (): void => {
    player.pause();
    setArranging(true);
  };
  const { selection } = page;
  useTitle(`${isCustom(lab) ? 'Custom setup' : scenario.title} · ${protocol.title}`);
  useEffect(() => () => clocked.close(), [clocked]);
  /** The branch version for which no further key event was found. */
  const [quietAt, setQuietAt] = useState<number>();
  const onNext = (): void => {
    if (isManual) return;
    // Key events need the lazily loaded part of the view model.
    completeViewModel(protocol.viewModel).then(
      (viewModel) =>
        setQuietAt(paced.playToNext(viewModel, start) ? undefined : paced.store.getState().version),
      () => undefined,
    );
  };
  // In the adversary game, clicking a message delivers it.
  const onSelect = (next: Selection | undefined): void => {
    const message =
      isManual && next?.kind === 'message' ? findInFlight(player.moment().world, next.id) : undefined;
    if (message) player.act({ kind: message.lost === '' ? 'deliver' : 'lose', message: message.id });
    else page.onSelect(next);
  };

  useLabAddress(player, place, panel === 'break' || isManual ? (checker?.mode ?? '') : '', goal);
  useShortcuts(
    labShortcuts({ ...page.handlers, onReset: () => open(scenario, seed, options), onChecker, onNext }),
  );

  return (
    <CanFoldPanels value>
      <Workbench
        kind="lab"
        player={player}
        caption=""
        selection={selection}
        onSelect={onSelect}
        onToggle={() => player.toggle()}
        manual={isManual}
        onPartition={page.handlers.onPartition}
        header={
          <LabHeader
            lab={lab}
            player={player}
            onScenario={(next) => open(next, undefined, {})}
            onShare={page.handlers.onShare}
            onHelp={page.handlers.onHelp}
          />
        }
        side={
          <LabColumn
            player={player}
            selection={selection}
            warning={warning}
            says={isCustom(lab) ? '' : scenario.says}
            onSetup={onSetup}
            onUndo={onUndo}
            questions={stateModelOf(protocol) && <AskPanel lab={lab} />}
            start={start}
            onNext={onNext}
            isQuiet={quietAt === state.version}
            onSuggestion={onSuggestion}
            panel={panel}
            onPanel={onPanel}
            checker={
              checker && (
                <CheckerPane
                  player={player}
                  place={place}
                  {...checker}
                  onMode={(mode, wanted) => setChecker({ mode, goal: wanted })}
                />
              )
            }
          />
        }
        diagram={<KeyEventDiagram player={player} start={start} />}
        aside={
          <Button variant="quiet" icon="dice" onClick={onSetup}>
            Seed {seed}
          </Button>
        }
      />
      <PageDialogs page={page} player={player} />
      {arranging && (
        <SetupDialog
          lab={lab}
          onStart={(nextSeed, nextOptions) => {
            setArranging(false);
            open(scenario, nextSeed, nextOptions);
          }}
          onClose={() => setArranging(false)}
        />
      )}
    </CanFoldPanels>
  );
}
