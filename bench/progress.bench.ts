/**
 * Whether the default search finds lost progress for each switch that protects no safety property. Times are CPU seconds, including
 * the shortening. Prints a Markdown table. PARLEY_ONLY is a regular expression that selects rows by `protocol switch`.
 */
import type { Arguments } from '../src/node/command.ts';
import { searchOf } from '../src/features/checker/node/search-request.ts';
import { searching } from '../src/features/checker/logic/search.ts';
import { STALL_TITLES } from '../src/features/checker/logic/timed/listed-steps.ts';
import type { Protocol } from '../src/engine/protocol.ts';
import { openRun } from '../src/playback/lab/open-run.ts';
import { allProtocols } from '../src/protocols/index.ts';
import { cpuMilliseconds } from './measure.ts';

const only = new RegExp(process.env.PARLEY_ONLY ?? '');
const NO_FLAGS: Arguments = { positionals: [], has: () => false, all: () => [], last: () => undefined };

function row(protocol: Protocol, rule: string): readonly string[] {
  const running = searching(
    protocol,
    searchOf(protocol, [rule], NO_FLAGS),
    (start) => openRun(protocol, { protocol: protocol.id, ...start }).run,
    [],
    cpuMilliseconds,
  );
  let step = running.next();
  while (!step.done) step = running.next();
  const { found, progress } = step.value;
  const stall = found?.timed?.stall;
  return stall
    ? [progress.seconds.toFixed(1), STALL_TITLES[stall.kind], found.says.replace(/^.*?\. (?=[A-Z])/, '')]
    : ['**not found**', '', ''];
}

console.log('| Protocol | Switch | CPU seconds | Result | Faults |\n|---|---|--:|---|---|');
for (const protocol of Object.values(await allProtocols()))
  for (const [rule, { breaks }] of Object.entries(protocol.switches))
    if (breaks.length === 0 && only.test(`${protocol.id} ${rule}`))
      console.log(`| ${[protocol.id, rule, ...row(protocol, rule)].join(' | ')} |`);
