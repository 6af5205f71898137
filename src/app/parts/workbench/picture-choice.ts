/** The reader's choice of the main picture. */
import { useState } from 'react';
import type { Picture } from '../../../course/lesson/picture.ts';

export interface PictureChoice {
  readonly main: Picture;
  /** The picture that the page or the lesson asks for. */
  readonly requested: Picture;
  readonly choose: (picture: Picture) => void;
}

/** A choice lasts until another picture is requested, or `scope`, such as the step, changes. It outlasts any `suggested` one. */
export function usePictureChoice(
  requested: Picture = 'network',
  scope = '',
  suggested = requested,
): PictureChoice {
  const key = `${requested} ${scope}`;
  const [chosen, setChosen] = useState<{ readonly key: string; readonly picture: Picture }>();
  if (chosen && chosen.key !== key) setChosen(undefined);
  return {
    main: chosen?.picture ?? suggested,
    requested: suggested,
    choose: (picture) => setChosen({ key, picture }),
  };
}
