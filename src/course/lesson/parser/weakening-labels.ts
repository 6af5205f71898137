/** Reads `weakened:`, which words the figure's note on rules that are off and on unsafe options. */
import type { Protocol, WeakeningLabel } from '../../../engine/protocol.ts';
import { didYouMean } from '../../../engine/spelling.ts';
import type { Report } from '../problem.ts';
import type { YamlReader, YamlValue } from './yaml-reader.ts';

/** In characters, which is two lines on a narrow projector. */
const LONGEST = 60;

/** Ids are checked only if the lesson's `protocols` are known. */
export function readWeakeningLabels(
  yaml: YamlReader,
  mapping: YamlValue,
  protocols: readonly Protocol[],
  report: Report,
): readonly WeakeningLabel[] {
  const known = protocols.flatMap(({ switches, options }) => [
    ...Object.keys(switches),
    ...Object.keys(options).filter((key) => options[key]!.weakens),
  ]);
  return [...yaml.entries(mapping, 'weakened')].flatMap(([key, value]) => {
    const ids = key.trim().split(/[\s,]+/);
    for (const id of ids)
      if (protocols.length > 0 && !known.includes(id))
        report(
          value.line,
          1,
          `"${id}" is neither a switch nor an option that weakens the protocol`,
          didYouMean(id, known) ?? 'use the id that follows "switch off"',
        );
    const text = yaml.text(value, `the label of ${key}`)?.trim();
    if (text === undefined) return [];
    if (text === '' || text.length > LONGEST)
      report(
        value.line,
        value.column,
        `a label needs 1 to ${LONGEST} characters`,
        'say in a few words what differs',
      );
    return [{ ids, text }];
  });
}
