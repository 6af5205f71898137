/** Shows a counterexample: the violated property, its steps, and ways to replay or share it. */
import { type ReactElement, useEffect, useMemo, useRef, useState } from 'react';
import {
  BOUND_CAVEAT,
  isListed,
  shownTitle,
  STALL_TITLES,
} from '../../drivers/checker/timed/listed-steps.ts';
import type { Counterexample } from '../../drivers/checker/search.ts';
import type { Protocol } from '../../engine/protocol.ts';
import type { Player } from '../../player/player.ts';
import { eventAt } from '../../timeline/timeline.ts';
import { Button } from '../../ui/Button.tsx';
import { narrate } from '../../views/narration/narration.ts';
import { featureSpan } from '../workbench/featured-span.ts';
import { usePlayer } from '../workbench/hooks.ts';
import { type Route, writeRoute } from '../../links/route.ts';
import { optionValuesOf } from '../../drivers/checker/options-in-words.ts';
import { OptionsUsed } from './OptionsUsed.tsx';
import { RoundSummary } from './RoundSummary.tsx';
import { scrollToIfStacked } from './stacked-layout.ts';
import { StepItem } from './StepItem.tsx';
import { asLesson } from './as-lesson.ts';
import { takeQueuedPlayback, queuePlayback } from './search-store.ts';
import { asLineOf, type FoundRun, lineOf, openFound, withRuleOn } from './counterexample-run.ts';
import { propertyNames } from './SearchForm.tsx';
import { isSamePlace, type LabStart } from './lab-start.ts';
import type { RuleEffect } from '../workbench/rule-effects.ts';
import { watch } from './play-counterexample.ts';
import { plural } from '../../engine/words.ts';

const METHOD_LABELS = {
  dice: 'found by random search, then shortened',
  breadth: 'found by exhaustive search',
};

const RULE_STEP_LABEL = 'Where the rule would have applied';

export interface CounterexampleViewProps {
  readonly player: Player;
  readonly place: LabStart;
  readonly found: Counterexample;
  /** A description of the search's coverage. */
  readonly coverage: string;
  readonly onAgain: () => void;
}

/** What the rules that would have applied say. */
const rulesIn = ({ kinds }: Protocol, { rules }: RuleEffect): string =>
  rules
    .flatMap(({ rule }) => Object.values(kinds).find((kind) => rule in kind.rules)?.rules[rule]!.says ?? [])
    .map((says) => `“${says}”`)
    .join(' ');

export const verdictOf = (protocol: Protocol, { property, timed }: Counterexample): string =>
  timed?.stall ? STALL_TITLES[timed.stall.kind] : `${propertyNames(protocol, [property])} violated`;

const labRoute = (protocol: Protocol, { start }: Counterexample, at: number, mode: string): Route => ({
  page: 'lab',
  protocol: protocol.id,
  scenario: start.scenario,
  seed: start.seed,
  options: start.options,
  userActions: start.userActions,
  at,
  mode,
});

export function CounterexampleView({
  player,
  place,
  found,
  coverage,
  onAgain,
}: CounterexampleViewProps): ReactElement {
  const { protocol } = player;
  const { index, current } = usePlayer(player);
  const opened = useMemo(() => openFound(protocol, found), [protocol, found]);
  const { run, base, end, says, effects } = opened;
  const { timed } = found;
  const stall = timed?.stall;
  // With punctual timers, most events are routine, so only the part that matters is played.
  const first = timed?.shown[0] ?? base;
  const isHere = isSamePlace(place, found.start);
  const stop = useRef<() => void>(undefined);
  const [watching, setWatching] = useState(false);
  const [copied, setCopied] = useState<boolean>();
  const [hasLesson, setHasLesson] = useState(true);
  // A script or a second run cannot follow events that the clock caused.
  const isComparable = !timed && run.branch.moments[end]!.world.off.length > 0;
  const line = lineOf(player, run);
  const isShown = line !== undefined && line === current;

  useEffect(() => () => stop.current?.(), []);
  useEffect(() => () => featureSpan(player, undefined), [player, found]);

  /** Shows a moment of the counterexample, adding it as a branch if necessary. */
  const show = (at: number): void => {
    stop.current?.();
    setWatching(false);
    const there = lineOf(player, run);
    if (there === undefined) player.adopt(asLineOf(player, run), at);
    else player.goTo(there, at);
    featureSpan(player, { from: Math.min(at, first), to: end });
  };
  const watchHere = (): void => {
    show(first);
    if (first === end) return;
    setWatching(true);
    scrollToIfStacked(document.querySelector('.figure-stage'));
    stop.current = watch(player, first, end, () => setWatching(false));
  };
  const goThere = (): void => {
    queuePlayback(found);
    window.location.hash = writeRoute(labRoute(protocol, found, first, 'find'));
  };
  // Start playback if this lab was opened to watch the counterexample.
  const begin = useRef(watchHere);
  useEffect(() => {
    if (isHere && takeQueuedPlayback(found)) begin.current();
  }, [isHere, found]);

  const copy = async (): Promise<void> => {
    const [{ absolute }, { pack }] = await Promise.all([
      import('../share/link/LinkSection.tsx'),
      import('../../links/short-link.ts'),
    ]);
    try {
      await navigator.clipboard.writeText(absolute(pack(writeRoute(labRoute(protocol, found, end, '')))));
      setCopied(true);
    } catch {
      setCopied(false);
    }
  };
  const write = async (): Promise<void> => {
    const markdown = asLesson(opened, found.property);
    if (markdown === undefined) {
      setHasLesson(false);
      return;
    }
    const { saveLesson, newId } = await import('../own-lessons/own-lessons.ts');
    const id = newId();
    await saveLesson({ id, markdown, changed: Date.now() });
    window.location.hash = writeRoute({ page: 'write', own: id });
  };

  const position = { at: isShown ? index : undefined, onShow: isHere ? show : undefined };
  const steps = <Steps found={found} opened={opened} protocol={protocol} {...position} />;
  const origin = (
    <>
      <OptionsUsed
        protocol={protocol}
        values={optionValuesOf(run.branch.moments[end]!.world.setup.options)}
      />
      <p className="checker-how">
        <b>{plural(found.length, 'step')}</b>
        {` with ${found.cluster}, ${METHOD_LABELS[found.by]}`}
        {timed && '. Timers are punctual, and routine events are not listed'}
        {found.shortest && ', the shortest within these bounds'}
        {'. '}
        {found.guide !== undefined && `The search used a guide. ${found.guide}`} {coverage}
      </p>
      {!isHere && (
        <p className="checker-quiet">
          This counterexample uses a different cluster or seed, so it opens in a new lab.
        </p>
      )}
    </>
  );

  return (
    <div className="checker-found stack">
      <p className="said">{stall?.why ?? says}</p>
      {found.independent && (
        <p className="checker-warning">
          This also happens with no rule switched off, so the missing rule is not the cause.
        </p>
      )}
      {!stall && (
        <>
          <p className="checker-quiet">Property: {protocol.properties[found.property]?.says ?? ''}</p>
          {origin}
        </>
      )}
      <div className="flow">
        {watching ? (
          <Button
            variant="primary"
            icon="pause"
            onClick={() => {
              stop.current?.();
              player.pause();
              setWatching(false);
            }}
          >
            Stop
          </Button>
        ) : (
          <Button variant="primary" icon="play" onClick={isHere ? watchHere : goThere}>
            {isHere ? 'Play counterexample' : 'Open counterexample'}
          </Button>
        )}
        {isComparable && (
          <a
            className="button button-default button-medium"
            href={writeRoute(withRuleOn(protocol, found, opened))}
          >
            Compare with the rule on
          </a>
        )}
        <Button icon="link" onClick={() => void copy()}>
          {copied === undefined ? 'Copy link' : copied ? 'Copied' : 'The browser blocked the clipboard'}
        </Button>
        <Button icon="dice" onClick={onAgain}>
          Search again
        </Button>
        {!timed && (
          <Button onClick={() => void write()} disabled={!hasLesson}>
            Open as a lesson
          </Button>
        )}
      </div>
      {!hasLesson && (
        <p className="checker-quiet">One of these steps cannot be written in the lesson language.</p>
      )}
      {isComparable && <RuleEffectLinks effects={effects} base={base} onShow={isHere ? show : undefined} />}
      {stall && (
        <>
          <RoundSummary stall={stall} {...position} />
          <p className="said">
            {says} {stall.kind === 'bound' && BOUND_CAVEAT}
          </p>
          {origin}
        </>
      )}
      {stall && stall.round.length > 0 ? (
        <details className="checker-more">
          <summary>The faults, and every event of the round</summary>
          {steps}
        </details>
      ) : (
        <>
          {steps}
          <p className="checker-end">{verdictOf(protocol, found)}</p>
        </>
      )}
    </div>
  );
}

/** Scrolls a step into view within the panel without moving the page. */
function scrollWithin(step: HTMLElement): void {
  let box = step.parentElement;
  while (box && !/auto|scroll/.test(getComputedStyle(box).overflowY)) box = box.parentElement;
  if (!box || box === document.documentElement || box === document.body) return;
  const [inner, outer] = [step.getBoundingClientRect(), box.getBoundingClientRect()];
  if (inner.top < outer.top) box.scrollTop -= outer.top - inner.top + 8;
  else if (inner.bottom > outer.bottom) box.scrollTop += inner.bottom - outer.bottom + 8;
}

/** Links to the steps at which the disabled rules would have applied. */
function RuleEffectLinks({
  effects,
  base,
  onShow,
}: {
  readonly effects: readonly RuleEffect[];
  readonly base: number;
  readonly onShow: ((at: number) => void) | undefined;
}): ReactElement {
  const steps = [...new Set(effects.map(({ index }) => index))];
  return (
    <section className="checker-stepped" aria-label={RULE_STEP_LABEL}>
      <h2 className="label">{RULE_STEP_LABEL}</h2>
      {steps.length === 0 ? (
        <p className="checker-quiet">
          The rule would not have changed any single step. It would have preserved state that was lost
          earlier.
        </p>
      ) : (
        <ul className="checker-jumps">
          {steps.map((index) => (
            <li key={index}>
              {onShow ? (
                <Button size="small" onClick={() => onShow(index)}>
                  {`Step ${index - base}`}
                </Button>
              ) : (
                `Step ${index - base}`
              )}
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}

/** Narrates each step, and how a disabled rule would have changed it. */
function Steps({
  found,
  opened: { run, base, end, effects },
  protocol,
  at,
  onShow,
}: {
  readonly found: Counterexample;
  readonly opened: FoundRun;
  readonly protocol: Protocol;
  /** The current moment, if it belongs to the counterexample. */
  readonly at: number | undefined;
  readonly onShow: ((at: number) => void) | undefined;
}): ReactElement {
  const section = useRef<HTMLElement>(null);
  const narrated = useMemo(
    () =>
      run.branch.moments
        .slice(base + 1, end + 1)
        .filter(({ index }) => isListed(found, run.branch, index))
        .map(({ index }) => ({
          index,
          says: narrate(protocol, eventAt(run.branch, index)!).happened,
          steppedIn: effects.filter((effect) => effect.index === index),
        })),
    [found, run, base, end, effects, protocol],
  );
  useEffect(() => {
    const step = section.current?.querySelector<HTMLElement>('[aria-current]');
    if (step && !step.closest('details:not([open])')) scrollWithin(step);
  }, [at]);
  const before = narrated.filter(({ index }) => index <= (found.timed?.shown[0] ?? end));
  const shown = narrated.slice(before.length);
  const list = (steps: typeof narrated): ReactElement | false =>
    steps.length > 0 && (
      <ol className="checker-steps">
        {steps.map(({ index, says, steppedIn }) => (
          <StepItem
            key={index}
            index={index}
            says={says}
            isCurrent={at === index}
            isLit={steppedIn.length > 0}
            onShow={onShow}
          >
            {steppedIn.map((effect) => (
              <p key={effect.off} className="checker-instead">
                <b>Here the missing rule would have applied.</b> {rulesIn(protocol, effect)}{' '}
                {effect.instead
                  ? insteadOf(protocol, effect, says, (what) => `With the rule on: ${what}`)
                  : 'This step would not have been possible at all.'}
              </p>
            ))}
          </StepItem>
        ))}
      </ol>
    );
  return (
    <section aria-label="Step by step" ref={section}>
      <h2 className="label">Step by step</h2>
      {list(before)}
      {found.timed && shown.length > 0 && <h2 className="label checker-shown">{shownTitle(found.timed)}</h2>}
      {list(shown)}
    </section>
  );
}

/** Describes the step with the rule on, if its narration differs. */
function insteadOf(
  protocol: Protocol,
  { instead }: RuleEffect,
  says: string,
  said: (what: string) => string,
): string {
  const other = instead ? narrate(protocol, instead).happened : says;
  return other === says ? '' : said(other);
}
