/** Reads the values of a challenge's last picture from a run. Each is the word for which its claim holds. */
import type { ValueCell } from '../../../engine/view-model.ts';
import type { NodeId } from '../../../engine/world.ts';
import { forkRun, latest, type Run } from '../../../simulator/drivers/run.ts';
import { readClaim } from '../language/claim-expression.ts';
import type { ComparedValue } from '../lesson.ts';

/** `{cat|dog}` lists the possible values, and `{value}` stands for any that the run has drawn. */
export const UNKNOWN_VALUE = /\{(?!node\})([^{}]+)\}/;

export interface ValueColumn extends Pick<ComparedValue, 'label' | 'isFirst'> {
  readonly node: NodeId | undefined;
  /** Undefined if the claim holds for no value. */
  readonly cell: ValueCell | undefined;
}

/** How each value has looked since moment `since`: as its entry of the latest epoch, or else as in its last message. */
function cellsIn({ protocol: { viewModel }, branch }: Run, since: number): ReadonlyMap<string, ValueCell> {
  const worlds = branch.moments.slice(since).map(({ world }) => world);
  const sent = worlds.flatMap((world) =>
    world.inFlight.flatMap((message): readonly ValueCell[] => {
      const { cells = [], value, tone } = viewModel.messageDisplay(message, world);
      // On the wire, a cell without a color of its own takes that of its message.
      const colored = cells.map((cell) =>
        (cell.hue ?? cell.epoch) === undefined && tone ? { ...cell, hue: tone } : cell,
      );
      return value ? [{ text: value.text, hue: value.tone }, ...colored] : colored;
    }),
  );
  const stored = [...new Set(worlds.flatMap(({ nodes }) => nodes))].flatMap((node) => {
    const log = viewModel.log(node);
    return log
      ? Array.from({ length: log.last - log.first + 1 }, (_, i) => log.cell(log.first + i) ?? []).flat()
      : [];
  });
  return new Map(
    [...sent, ...stored.sort((a, b) => a.epoch - b.epoch)].flatMap((cell) => [
      [cell.brief ?? cell.text, cell],
      [cell.text, cell],
    ]),
  );
}

/** The columns at the end of a run, whose moves begin after moment `since`. */
export function valueColumns(
  values: readonly ComparedValue[],
  run: Run,
  since: number,
): readonly ValueColumn[] {
  const cells = cellsIn(run, since);
  const end = latest(run).index;
  const sidesAt = (index: number) => [{ run: forkRun(run, index, 0), since }];

  function cellOf({ text, isFirst }: ComparedValue, node = ''): ValueCell | undefined {
    const [unknown = '', listed = ''] = UNKNOWN_VALUE.exec(text) ?? [];
    const words = listed === 'value' ? [...cells.keys()] : listed.split('|').map((word) => word.trim());
    const claims = words.map((word) =>
      readClaim(
        text.replaceAll('{node}', node).replaceAll(unknown, () => word),
        sidesAt(end),
      ),
    );
    for (let index = isFirst ? since : end; index <= end; index++) {
      const sides = sidesAt(index);
      const word = words[claims.findIndex((claim) => claim.ok && claim.test(sides, sides) === true)];
      if (word !== undefined) return { ...cells.get(word), text: word };
    }
    return undefined;
  }

  return values.flatMap((value) => {
    const { nodes, label, isFirst } = value;
    return (nodes.length > 0 ? nodes : [undefined]).map((node) => ({
      node,
      label,
      isFirst,
      cell: cellOf(value, node),
    }));
  });
}
