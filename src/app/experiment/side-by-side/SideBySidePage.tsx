/** Side by side: two runs with the same seed and the same faults, under one playhead. */
import { type ReactElement, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { growing, MOST_MOMENTS, type Replay } from '../../../simulator/drivers/replay.ts';
import { latest } from '../../../simulator/drivers/run.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import type { SideRoute } from '../../../playback/links/pages.ts';
import { createPair, type Pair } from '../../../playback/player/pair.ts';
import type { Player } from '../../../playback/player/player.ts';
import { writeProtocolOptions } from '../../../playback/player/scenario.ts';
import { writeScenarioActions } from '../../../simulator/drivers/scenario-actions.ts';
import { Button } from '../../../views/ui/Button.tsx';
import { Dialog } from '../../../views/ui/Dialog.tsx';
import { Switch } from '../../../views/ui/Switch.tsx';
import type { Selection } from '../../../views/shared/input/selection.ts';
import { Announcer } from '../../parts/workbench/Announcer.tsx';
import { sideName, RunColumn, type Side } from './RunColumn.tsx';
import { Header } from '../../shell/Header.tsx';
import { ReplayProgress } from '../lab/ReplayProgress.tsx';
import { PlaybackControls } from '../../parts/workbench/PlaybackControls.tsx';
import { usePlayer, useTitle } from '../../parts/workbench/hooks.ts';
import { useShortcuts } from '../../shell/keyboard.ts';
import {
  partialReplayWarning,
  opening,
  type OpenRun,
  revisionNotices,
} from '../../../playback/lab/open-run.ts';
import { type Route, writeRoute } from '../../../playback/links/route.ts';
import { labShortcuts } from '../../parts/controls/lab-shortcuts.ts';
import { usePage } from '../../parts/controls/usePage.ts';
import '../../parts/workbench/workbench.css';
import './side-by-side.css';
import { RuleCard, SelectionMenu } from '../../parts/workbench/lazy-parts.ts';
import { PageDialogs } from '../../parts/dialogs/PageDialogs.tsx';
import { keepAddress } from '../../shell/address.ts';
import { HealInBar, useCanHeal } from '../../parts/workbench/heal-in-bar.ts';

type BesideRoute = Extract<Route, { page: 'beside' }>;

/** The protocols of the two sides. */
export type Protocols = readonly [left: Protocol, right: Protocol];

/** Two runs ready to be watched. */
interface Opened {
  readonly pair: Pair;
  readonly left: OpenRun;
  readonly right: OpenRun;
}

function* openingBeside([left, right]: Protocols, route: BesideRoute): Replay<Opened> {
  const one = yield* opening(left, { ...route.left, seed: route.seed });
  const other = yield* opening(right, { ...route.right, seed: route.seed ?? one.seed });
  const ends = [one, other].map(({ run }) => latest(run).world.now);
  let t = route.at === undefined ? Math.max(...ends) : route.at / 1000;
  let warning: string | undefined;
  for (const { run } of [one, other]) {
    const stopped = yield* growing(run, MOST_MOMENTS, t);
    const { index, world } = latest(run);
    if (stopped === undefined && index < MOST_MOMENTS) continue;
    // Stop both at the end of the shorter run.
    warning = stopped ?? `a link can show at most ${MOST_MOMENTS} events`;
    t = world.now;
  }
  const notices = [
    ...revisionNotices(one.run, { ...route, ...route.left }),
    ...revisionNotices(other.run, { ...route, ...route.right }),
  ];
  const warnings = [
    // Both sides share the moment, so one notice says that it may differ.
    ...notices.slice(0, 1),
    ...one.warnings,
    ...(warning === undefined ? [] : [partialReplayWarning(warning)]),
  ];
  return {
    pair: createPair(one.run, other.run, {
      t,
      starts: [one, other].map(({ run, start }) => run.branch.firstFork ?? start),
    }),
    left: { ...one, warnings },
    right: other,
  };
}

/** A side's route without user actions. */
const startOf = ({ scenario, options }: OpenRun, { protocol }: Player): SideRoute => ({
  protocol: protocol.id,
  scenario: scenario.id,
  options: writeProtocolOptions(protocol, scenario, options),
  userActions: '',
});

/** The address of what a side shows. */
const routeOf = (opened: OpenRun, player: Player): SideRoute => ({
  ...startOf(opened, player),
  userActions: writeScenarioActions(player.run().branch, opened.start),
});

/** Choosing another protocol or scenario navigates to a new route. */
export function SideBySidePage({
  protocols,
  route,
}: {
  readonly protocols: Protocols;
  readonly route: BesideRoute;
}): ReactElement {
  return (
    <ReplayProgress begin={() => openingBeside(protocols, route)}>
      {(opened) => <Both opened={opened} />}
    </ReplayProgress>
  );
}

function Both({ opened }: { readonly opened: Opened }): ReactElement {
  const { pair } = opened;
  const { left, right } = pair;
  const [picked, setPicked] = useState<{ readonly side: Side; readonly selection: Selection }>();
  const [ruling, setRuling] = useState<Side>();
  const { mirror } = useStore(pair.store);
  const leftState = usePlayer(left, Infinity);
  const rightState = usePlayer(right, Infinity);
  const chosen = picked ? pair[picked.side] : left;
  const page = usePage(chosen);
  const select = (side: Side) => (selection: Selection | undefined) =>
    setPicked(selection && { side, selection });
  const warnings = [...new Set([...opened.left.warnings, ...opened.right.warnings])];
  const { seed } = opened.left;
  useTitle(`${left.protocol.title} and ${right.protocol.title}`);
  useEffect(() => left.close, [left]);

  // Update the URL only while paused, because during playback it would change many times a second.
  useEffect(() => {
    if (leftState.playing) return undefined;
    const [a, b] = [routeOf(opened.left, left), routeOf(opened.right, right)];
    const at = Math.ceil(left.head.t * 1000);
    return keepAddress(writeRoute({ page: 'beside', left: a, right: b, seed, at }));
  }, [leftState.playing, leftState.version, rightState.version, opened, left, right, seed]);

  /** Restarts both runs, with a different setup for a side. */
  const startOver = (wanted: Partial<Record<Side, SideRoute>>): void => {
    const [a, b] = [startOf(opened.left, left), startOf(opened.right, right)];
    visit({ page: 'beside', left: a, right: b, ...wanted, seed });
  };
  // A link that leaves its scenario's script early does not hold the rest of it.
  const onReset = (): void =>
    (opened.left.script ?? opened.right.script)
      ? startOver({})
      : void left.dispatch({ kind: 'reset', starts: [opened.left.start, opened.right.start] });
  useShortcuts(
    labShortcuts({
      ...page.handlers,
      selection: picked?.selection,
      onSelect: select(picked?.side ?? 'left'),
      beside: right,
      onReset,
    }),
  );

  // The bar acts on the left run.
  const barHeals = useCanHeal(left) && mirror;
  const screen = (
    <div className="workbench workbench-beside">
      <Header
        crumbs={['Side by side']}
        actions={
          <Button variant="default" icon="link" onClick={page.handlers.onShare}>
            Share
          </Button>
        }
        onHelp={page.handlers.onHelp}
      />
      <main className="beside-main" id="main">
        <h1 className="visually-hidden">{`${left.protocol.title} and ${right.protocol.title}`}</h1>
        {warnings.length > 0 && (
          <p className="lesson-warning beside-warning" role="alert">
            {warnings.join(' ')}
          </p>
        )}
        {(['left', 'right'] as const).map((side) => (
          <RunColumn
            key={side}
            side={side}
            player={pair[side]}
            scenario={opened[side].scenario}
            selection={picked?.side === side ? picked.selection : undefined}
            onSelect={select(side)}
            onChoose={(protocol, scenario) =>
              startOver({ [side]: { protocol, scenario, options: '', userActions: '' } })
            }
            onRules={() => setRuling(side)}
          />
        ))}
      </main>
      <PlaybackControls
        player={left}
        kind="lab"
        onToggle={() => left.toggle()}
        onPartition={page.handlers.onPartition}
        aside={
          <>
            <Button onClick={onReset}>Reset</Button>
            <Switch on={mirror} label="Same faults on both" onSwitch={(on) => pair.setMirror(on)} />
          </>
        }
      />
      {picked && (
        <SelectionMenu
          withState
          within={`[data-side="${picked.side}"]`}
          player={chosen}
          selection={picked.selection}
          onClose={() => setPicked(undefined)}
        />
      )}
      <PageDialogs
        page={page}
        player={left}
        beside={right}
        start={opened.left.start}
        titles={[left.protocol.title, right.protocol.title]}
      />
      {ruling && (
        <Dialog
          title={`The rules of ${pair[ruling].protocol.title}, on the ${ruling}`}
          onClose={() => setRuling(undefined)}
          wide
        >
          <RuleCard player={pair[ruling]} />
        </Dialog>
      )}
      <Announcer player={left} title={sideName(left.protocol.title, 'left')} />
      <Announcer player={right} title={sideName(right.protocol.title, 'right')} />
    </div>
  );
  return <HealInBar value={barHeals}>{screen}</HealInBar>;
}

function visit(route: Route): void {
  window.location.hash = writeRoute(route);
}
