/** Loads the exercise that `#/build/EXERCISE/STAGE` names. A third part holds shared code. */
import { type ReactElement, useEffect, useState } from 'react';
import type { BuildExercise } from './logic/exercise.ts';
import { exerciseCalled, exercises } from './logic/index.ts';
import { LoadFailureNotice, Loading } from '../../views/ui/lazy.tsx';
import { StageScreen } from './StageScreen.tsx';
import { stageIn } from './work/work-store.ts';
import { NoticePage } from '../../app/workbench/NoticePage.tsx';

export function BuildPage({
  path: [id = 'raft', stageId, linked],
}: {
  readonly path: readonly string[];
}): ReactElement {
  const [exercise, setExercise] = useState<BuildExercise | 'failed'>();
  useEffect(() => {
    exerciseCalled(id).then(setExercise, () => setExercise('failed'));
  }, [id]);
  if (exercise === 'failed')
    return (
      <NoticePage title="This exercise could not be loaded">
        <LoadFailureNotice />
      </NoticePage>
    );
  if (!exercise && Object.hasOwn(exercises, id)) return <Loading />;
  const stage = exercise && stageIn(exercise, stageId);
  if (exercise && stage) return <Opened {...{ exercise, stage, linked }} />;
  return (
    <NoticePage title="Page not found">
      <p role="alert">{`There is no ${exercise ? 'stage' : 'exercise'} called “${(exercise ? stageId! : id).slice(0, 40)}”.`}</p>
      <p>
        <a href={exercise ? `#/build/${id}` : '#/build'}>Go to the exercise</a>
      </p>
    </NoticePage>
  );
}

/** Keeps the stage that it opened with, although another tab may change which one was open last. */
function Opened(props: Parameters<typeof StageScreen>[0]): ReactElement {
  const [first] = useState(props);
  return <StageScreen {...first} />;
}
