/** Tells students apart by what they type. */

export interface StudentIdentity {
  readonly name: string;
  readonly id: string;
}

/** Ignores case, spacing and invisible characters. */
export const comparable = (text: string): string =>
  text
    .normalize('NFKC')
    .replace(/[\s\p{Cf}]/gu, '')
    .toLowerCase();

/** Includes the name, so that a mistyped ID cannot merge two students. */
export const studentKey = ({ name, id }: StudentIdentity): string => `${comparable(id)} ${comparable(name)}`;
