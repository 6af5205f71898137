/** Lines up the messages that wait for the reader, in the rows of their receivers. Lengths are in px. */
import type { PlaceWaiting } from '../../../shared/arrows/arrangement.ts';
import { type PlacedToken, type TokenFace, tokenAt } from '../../../shared/arrows/token-face.ts';
import { groupsOf, type TokenShape } from '../../../shared/arrows/token-shape.ts';
import { facesOf, nameOf, onlyInvited, targetOf } from '../../../shared/arrows/waiting.ts';

type Crowd = readonly TokenShape[];

const GAP = 3;
/** The room for an arrowhead, before the receiver. */
const HEAD = 8;
const LINE = 24 + GAP;

/** The fullest faces with which all the crowds fit, as lines of them. */
function linesOf(
  faces: readonly (readonly TokenFace[])[],
  width: number,
  height: number,
): readonly (readonly TokenFace[])[] | undefined {
  for (let count = 1; count <= faces.length && count * LINE <= Math.max(LINE, height + GAP); count++) {
    const each = Math.ceil(faces.length / count);
    const chosen = faces.map((own) =>
      own.find(
        (face) =>
          face.width <= width / each - HEAD - GAP && face.height <= Math.max(LINE, height / count - 1),
      ),
    );
    if (chosen.every((face) => face !== undefined))
      return Array.from({ length: count }, (_, i) => chosen.slice(i * each, (i + 1) * each));
  }
  return undefined;
}

/** The oldest message is nearest to its receiver. A client has no row, so its messages wait in that of their sender. */
export const waitingTokens: PlaceWaiting = ({ tokens, centerOf }, nodes, room, em) => {
  const column = Math.max(...nodes.map(({ x }) => x));
  const servers = nodes.filter(({ x }) => x === column);
  const left = Math.max(0, ...nodes.filter(({ x }) => x < column).map(({ x, width }) => x + width / 2));
  const right = column - Math.max(...servers.map(({ width }) => width)) / 2 - 2;
  const height = Math.min(room.frame.height, ...servers.slice(1).map(({ y }, i) => y - servers[i]!.y));
  const isForClient = ({ to }: TokenShape): boolean => centerOf!(to)!.x < column;
  const levelOf = (token: TokenShape): number => centerOf!(isForClient(token) ? token.from : token.to)!.y;
  const oldestFirst = tokens
    .filter(({ label }) => label !== '')
    .sort((a, b) => Number(isForClient(a)) - Number(isForClient(b)) || a.sentAt - b.sentAt || a.id - b.id);

  return groupsOf(oldestFirst, levelOf).flatMap((inbox): readonly PlacedToken[] => {
    const ownFaces = (crowd: Crowd): readonly TokenFace[] => {
      const first = crowd[0]!;
      const other = isForClient(first) ? `to ${first.to}` : first.from;
      return [
        ...facesOf(crowd, em, isForClient(first), true),
        ...(crowd.length === 1
          ? [
              ...(first.wording.cells
                ? [targetOf([other], em, undefined, first.wording.cells.slice(-1))]
                : []),
              targetOf([`${other} ${first.wording.text}`.trim()], em),
              targetOf([other], em),
            ]
          : []),
      ];
    };
    const singly = inbox.map((one) => [one]);
    const byName = groupsOf(inbox, (token) => (token.isInvited ? token.id : `${token.to} ${nameOf(token)}`));
    const counted = (crowd: Crowd): readonly TokenFace[] => [
      ...ownFaces(crowd),
      targetOf([`×${crowd.length}`], em),
    ];
    const choices = [singly, byName, [inbox]].map((crowds) => ({
      crowds,
      lines: linesOf(crowds.map(crowds === singly ? ownFaces : counted), right - left, height),
    }));
    const { crowds, lines = [[counted(inbox).at(-1)!]] } =
      choices.find((one) => one.lines) ?? choices.at(-1)!;
    const pitch = Math.max(...lines.flat().map((face) => face.height)) + GAP;
    let next = 0;
    const placed = lines.flatMap((faces, line) => {
      let edge = right;
      return faces.map((face) => {
        const crowd = crowds[next++]!;
        const way = isForClient(crowd[0]!) ? -1 : 1;
        edge -= face.width + HEAD + GAP;
        const at = {
          x: edge + GAP + face.width / 2 + (way < 0 ? HEAD : 0),
          y: levelOf(inbox[0]!) + (line - (lines.length - 1) / 2) * pitch,
        };
        return {
          ...tokenAt({ ...face, isTight: true }, at, { x: way, y: 0 }, room.frame),
          crowd,
          isWaiting: true,
        };
      });
    });
    room.taken.push(...placed);
    return placed;
  });
};

export const invitedTokens: PlaceWaiting = (annotations, ...rest) =>
  waitingTokens(onlyInvited(annotations), ...rest);
