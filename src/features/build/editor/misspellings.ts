/** Finds fields that are probably misspelled. JavaScript reads them as undefined, which fails far from the cause. */
import { editDistance } from '../../../engine/spelling.ts';
import { NODE } from './interface.ts';
import { meaningOf, messageFields, stateFields, withoutComments } from './own-fields.ts';

const OWNERS = { state: 'The state has no field', node: 'A node has no', message: 'No message has a field' };

const isSimilar = (a: string, b: string): boolean =>
  editDistance(a.toLowerCase(), b.toLowerCase()) <=
  Math.min(2, Math.floor((Math.min(a.length, b.length) - 1) / 4));

export function misspellingsIn(source: string): readonly { readonly says: string; readonly line: number }[] {
  const code = withoutComments(source);
  const known = {
    state: stateFields(code),
    node: NODE.map(({ name }) => name),
    message: messageFields(code),
  };
  const meanings = new Map<string, ReturnType<typeof meaningOf>>();
  return code.split('\n').flatMap((text, i) =>
    [...text.matchAll(/\b([\w$]+)\.(?=([A-Za-z_$][\w$]*))/g)].flatMap(([, variable = '', field = '']) => {
      if (!meanings.has(variable)) meanings.set(variable, meaningOf(code, variable));
      const meaning = meanings.get(variable);
      if (meaning === undefined || known[meaning].includes(field)) return [];
      const similar = known[meaning].find((name) => isSimilar(name, field));
      if (similar !== undefined)
        return [{ says: `${OWNERS[meaning]} ${field}. Did you mean ${similar}?`, line: i + 1 }];
      const isInState = meaning === 'node' && known.state.includes(field);
      return isInState
        ? [{ says: `A node has no ${field}. Did you mean ${variable}.state.${field}?`, line: i + 1 }]
        : [];
    }),
  );
}
