/** The Share dialog's video export. */
import {
  type ReactElement,
  type ReactNode,
  useDeferredValue,
  useEffect,
  useMemo,
  useRef,
  useState,
} from 'react';
import { messageOf } from '../../../engine/words.ts';
import { Button } from '../../../views/ui/Button.tsx';
import { exportFailedMessage, savedMessage, save } from '../../../app/shell/download.ts';
import { isFocusFree } from '../../../app/shell/focus.ts';
import { lengthOf, type VideoScene } from './scenes.tsx';
import { canEncode, FRAME_MS, renderVideo, type VideoFormat } from './video.ts';
import '../../../app/share/share.css';

interface VideoSectionProps {
  readonly says: string;
  /** The base file name. */
  readonly name: string;
  /** Returns new scenes each time. It changes with the range. */
  readonly open: () => readonly VideoScene[];
  /** The fields that choose the range. */
  readonly children?: ReactNode;
}

/** Moves focus from the export button, which is now disabled. */
const focused = (button: HTMLButtonElement | null): void => button?.focus();

const inSeconds = (ms: number): number => Math.round(ms / 1000);

export function VideoSection({ says, name, open, children }: VideoSectionProps): ReactElement {
  /** How many ms of the video are finished. */
  const [progress, setProgress] = useState<number>();
  const [said, setSaid] = useState('');
  const stopper = useRef<AbortController>(undefined);
  useEffect(() => () => stopper.current?.abort(), []);
  // Return focus to the export button when it is enabled again.
  const pressed = useRef<HTMLButtonElement>(undefined);
  const isMaking = progress !== undefined;
  useEffect(() => {
    if (!isMaking && isFocusFree()) pressed.current?.focus();
  }, [isMaking]);
  // Measuring plays the whole range, so the dialog is drawn first.
  const measured = useDeferredValue<typeof open | null>(open, null);
  const length = useMemo(() => measured && lengthOf(measured(), FRAME_MS.webm), [measured]);
  const hasVideo = canEncode();

  const video = (kind: VideoFormat, button: HTMLButtonElement): void => {
    pressed.current = button;
    const file = `${name}.${kind}`;
    const { signal } = (stopper.current = new AbortController());
    setSaid('');
    setProgress(0);
    renderVideo({ kind, scenes: open(), onProgress: setProgress, signal })
      .then(
        (blob) => {
          save(blob, file);
          setSaid(savedMessage(file));
        },
        (error: unknown) =>
          setSaid(signal.aborted ? 'Canceled. Nothing was saved.' : exportFailedMessage(messageOf(error))),
      )
      .finally(() => setProgress(undefined));
  };

  return (
    <section className="share-part share-video" aria-label="Video">
      <h3>Video</h3>
      <p className="share-says">{says}</p>
      <fieldset className="share-row flow" disabled={isMaking}>
        {children}
        <div className="hstack">
          <Button
            disabled={!hasVideo || length === 0}
            onClick={(event) => video('webm', event.currentTarget)}
          >
            WebM
          </Button>
          <Button disabled={length === 0} onClick={(event) => video('gif', event.currentTarget)}>
            GIF
          </Button>
        </div>
      </fieldset>
      {progress === undefined ? (
        <p className="share-status" role="status">
          {said ||
            (length === 0
              ? 'Nothing happens in this range. Choose a longer one.'
              : length !== null && `${inSeconds(length)} s of video, without sound.`)}
          {!hasVideo && ' This browser cannot encode video, so only GIF is available.'}
        </p>
      ) : (
        <div className="share-progress hstack">
          <progress max={length ?? undefined} value={progress} aria-label="Rendering" />
          <span>{`${inSeconds(progress)} of ${inSeconds(length ?? progress)} s`}</span>
          <Button size="small" ref={focused} onClick={() => stopper.current?.abort()}>
            Cancel
          </Button>
        </div>
      )}
    </section>
  );
}
