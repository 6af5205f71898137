/** The reader's choice of the main picture. */
import { useState } from 'react';
import type { Panel } from '../../course/lesson/lesson.ts';
import type { Picture } from '../../course/lesson/picture.ts';

/** What the reader has chosen in a figure. The rest is as the page suggests. */
export interface ChosenView {
  readonly picture?: Picture | undefined;
  readonly panel?: Panel | undefined;
}

export interface PictureChoice {
  readonly main: Picture;
  /** The picture that the page or the lesson asks for. */
  readonly requested: Picture;
  readonly choose: (picture: Picture) => void;
}

/** A choice lasts until another picture is requested, or `scope`, such as the step, changes. It outlasts any `suggested` one. */
export function usePictureChoice(
  requested: Picture,
  scope = '',
  suggested = requested,
  onChoose?: (chosen: ChosenView) => void,
): PictureChoice {
  const key = `${requested} ${scope}`;
  const [chosen, setChosen] = useState<{ readonly key: string; readonly picture: Picture }>();
  if (chosen && chosen.key !== key) setChosen(undefined);
  return {
    main: chosen?.picture ?? suggested,
    requested: suggested,
    choose(picture) {
      setChosen({ key, picture });
      onChoose?.({ picture });
    },
  };
}
