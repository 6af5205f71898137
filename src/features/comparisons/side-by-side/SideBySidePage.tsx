/** Side by side: two runs with the same seed and the same faults, under one playhead. */
import { type ReactElement, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { growing, MOST_MOMENTS, type Replay } from '../../../simulator/drivers/replay.ts';
import { latest } from '../../../simulator/drivers/run.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import type { SideRoute } from '../../../playback/links/pages.ts';
import { createPair, type Pair } from '../../../playback/lab/pair.ts';
import type { Player } from '../../../playback/player/player.ts';
import { writeProtocolOptions } from '../../../playback/player/scenario.ts';
import { writeScenarioActions } from '../../../simulator/drivers/scenario-actions.ts';
import { Button } from '../../../views/ui/Button.tsx';
import { Dialog } from '../../../views/ui/Dialog.tsx';
import { Menu } from '../../../views/ui/Menu.tsx';
import { Switch } from '../../../views/ui/Switch.tsx';
import type { Selection } from '../../../views/shared/input/selection.ts';
import { Announcer } from '../../../app/workbench/Announcer.tsx';
import { sideName, RunColumn, type Side } from './RunColumn.tsx';
import { Header } from '../../../app/shell/Header.tsx';
import { workloadOf } from '../../../playback/lab/workload.ts';
import type { ChosenView } from '../../../app/workbench/picture-choice.ts';
import { readView, writeView } from '../../../app/lab/chosen-view.ts';
import { useSendRequest, WorkloadItem } from '../../../app/lab/requests.tsx';
import { ReplayProgress } from '../../../app/lab/ReplayProgress.tsx';
import { PlaybackControls } from '../../../app/workbench/PlaybackControls.tsx';
import { usePlayer, useTitle } from '../../../app/workbench/hooks.ts';
import { useShortcuts } from '../../../app/shell/keyboard.ts';
import { partialReplayWarning, opening, type OpenRun } from '../../../playback/lab/open-run.ts';
import { type Route, writeRoute } from '../../../playback/links/route.ts';
import { labShortcuts } from '../../../app/controls/lab-shortcuts.ts';
import { usePage } from '../../../app/controls/usePage.ts';
import '../../../app/workbench/workbench.css';
import './side-by-side.css';
import { RuleCard, SelectionMenu } from '../../../app/workbench/lazy-parts.ts';
import { PageDialogs } from '../../../app/dialogs/PageDialogs.tsx';
import { keepAddress } from '../../../app/shell/address.ts';
import { HealInBar, useCanHeal } from '../../../app/workbench/heal-in-bar.ts';
import { revisionNotices, withLinkedSeed } from '../../../stored/links/lab-link.ts';

type BesideRoute = Extract<Route, { page: 'beside' }>;

/** The protocols of the two sides. */
export type Protocols = readonly [left: Protocol, right: Protocol];

/** Two runs ready to be watched. */
interface Opened {
  readonly pair: Pair;
  readonly left: OpenRun;
  readonly right: OpenRun;
  readonly views: Readonly<Record<Side, ChosenView>>;
}

function* openingBeside([left, right]: Protocols, route: BesideRoute): Replay<Opened> {
  const one = yield* opening(left, withLinkedSeed(left, { ...route.left, seed: route.seed }));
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
  const [leftView, rightView] = [
    readView(left, latest(one.run).world, route.left),
    readView(right, latest(other.run).world, route.right),
  ];
  const warnings = [
    // Both sides share the moment, so one notice says that it may differ.
    ...notices.slice(0, 1),
    ...one.warnings,
    ...leftView.warnings,
    ...rightView.warnings,
    ...(warning === undefined ? [] : [partialReplayWarning(warning)]),
  ];
  const pair = createPair(one.run, other.run, {
    t,
    starts: [one, other].map(({ run, start }) => run.branch.firstFork ?? start),
  });
  if (route.workload === 'on') pair.setWorkload(true);
  return {
    pair,
    views: { left: leftView.view, right: rightView.view },
    left: { ...one, warnings },
    right: other,
  };
}

/** A side's route without user actions. */
const startOf = ({ scenario, options }: OpenRun, { protocol }: Player, view: ChosenView): SideRoute => ({
  protocol: protocol.id,
  scenario: scenario.id,
  options: writeProtocolOptions(protocol, scenario, options),
  userActions: '',
  ...writeView(view, 'network'),
});

/** The address of what a side shows. */
const routeOf = (opened: OpenRun, player: Player, view: ChosenView): SideRoute => ({
  ...startOf(opened, player, view),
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
  const [views, setViews] = useState(opened.views);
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

  const hasWorkload = useStore(left.store, (state) => state.workload !== undefined);
  const hasOtherWorkload = useStore(right.store, (state) => state.workload !== undefined);
  const isSending = hasWorkload || hasOtherWorkload;
  const workload = isSending ? 'on' : undefined;

  // During playback only the reader's choices update the URL, because it would otherwise change many times a second.
  const restingAt = leftState.playing ? undefined : `${leftState.version} ${rightState.version}`;
  useEffect(() => {
    const [a, b] = [routeOf(opened.left, left, views.left), routeOf(opened.right, right, views.right)];
    const at = Math.ceil(left.head.t * 1000);
    return keepAddress(writeRoute({ page: 'beside', left: a, right: b, seed, at, workload }));
  }, [restingAt, views, workload, opened, left, right, seed]);

  const canSend = [left, right].some(({ protocol }) => workloadOf(protocol));
  const onRequest = useSendRequest([left, right], () => pair.sendRequest());

  /** Restarts both runs, with a different setup for a side. */
  const startOver = (wanted: Partial<Record<Side, SideRoute>>): void => {
    const [a, b] = [startOf(opened.left, left, views.left), startOf(opened.right, right, views.right)];
    visit({ page: 'beside', left: a, right: b, ...wanted, seed, workload });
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
      ...(onRequest && { onRequest }),
    }),
  );

  // The bar acts on the left run.
  const barHeals = useCanHeal(left) && mirror;
  const screen = (
    <div className="workbench workbench-beside">
      <Header
        crumbs={['Side by side']}
        actions={
          <>
            {canSend && (
              <Menu label="Tools">
                <WorkloadItem isOn={isSending} onSwitch={(isOn) => pair.setWorkload(isOn)} />
              </Menu>
            )}
            <Button variant="default" icon="link" onClick={page.handlers.onShare}>
              Share
            </Button>
          </>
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
            view={views[side]}
            onView={(next) => setViews((before) => ({ ...before, [side]: { ...before[side], ...next } }))}
          />
        ))}
      </main>
      <PlaybackControls
        player={left}
        kind="lab"
        onToggle={() => left.toggle()}
        onPartition={page.handlers.onPartition}
        onRequest={onRequest}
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
