/** The groups of the lab's protocol menu. */
import { protocols } from '../../protocols/index.ts';

const TITLES = {
  own: 'Your protocols',
  main: 'Main protocols',
  further: 'Further protocols',
  model: 'Props from the lessons',
};

/** Every registered protocol's id under a title. */
export const protocolGroups = (): readonly (readonly [title: string, ids: readonly string[]])[] =>
  Object.entries(TITLES)
    .map(
      ([group, title]) =>
        [title, Object.keys(protocols).filter((id) => (protocols[id]!.group ?? 'own') === group)] as const,
    )
    .filter(([, ids]) => ids.length > 0);
