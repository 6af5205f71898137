/** The lecturer's buttons for a room. They show no tally, so they may appear on the projector. */
import { type ReactElement, useState } from 'react';
import { useStore } from 'zustand';
import { voteKey } from './logic/phone.ts';
import { plural } from '../../../engine/words.ts';
import { Button } from '../../../views/ui/Button.tsx';
import { CsvExport } from '../../export/CsvExport.tsx';
import { exportResults } from './export-results.ts';
import { usePlayer } from '../../../app/workbench/hooks.ts';
import { faultTargets, startFaultVote } from './faults.ts';
import { closeRoom, COUNT_HANDS, hostStore, setLocked } from './host.ts';
import { JoinChecks } from './JoinChecks.tsx';
import { joinHelp } from './join-help.ts';
import { OpenRoomForm } from './OpenRoomForm.tsx';
import { roomStore, setRevealed, updateRoom } from './room.ts';
import { type ClassProps, usePoll } from './usePoll.ts';
import { isOver } from '../../../app/presentation/presentation-keys.ts';
import { sequenceOf } from '../../../app/presentation/sequence.ts';
import './class.css';

interface ClassControlsProps extends ClassProps {
  /** Is called after an action that changes the projector. */
  readonly onDone?: () => void;
  /** The buttons that a question does not need are one click away. */
  readonly isFolded?: boolean;
}

export function ClassControls({ onDone, isFolded = false, ...props }: ClassControlsProps): ReactElement {
  const [showsAll, setShowsAll] = useState(!isFolded);
  const { room } = useStore(roomStore);
  const { error, outage, address, isUnjoined, connected, locked } = useStore(hostStore);
  const help = address && outage === undefined && joinHelp(address.link, isUnjoined);
  const current = usePoll(props);
  usePlayer(props.lessonPlayer.player, Infinity);
  const taskState = props.lessonPlayer.player.task();
  const [closing, setClosing] = useState<string>();
  const isSlide =
    isOver(props.lessonPlayer, useStore(props.presentation)) || sequenceOf(props.lessonPlayer)?.isSlide();
  const andDone = (action: () => void) => () => {
    action();
    onDone?.();
  };
  return (
    <div className="class-controls">
      <p role="status">
        {outage !== undefined
          ? `${outage} ${COUNT_HANDS}`
          : !room
            ? 'Open a room to let students follow, vote and play the challenges on their phones.'
            : `Room ${room.code}: ${plural(connected, 'phone')} connected.${locked ? ' It is locked, so no new phone can join.' : ''}`}{' '}
        {error}
      </p>
      {taskState && room?.takesAttacks === false && (
        <p>Phones cannot play this challenge until the class server is updated to Parley 1.2.</p>
      )}
      {help && (
        <details>
          <summary>{help.title}: what to check</summary>
          <JoinChecks help={help} />
        </details>
      )}
      {room ? (
        <div className="flow">
          {current?.isAsking && (
            <Button kbd="I" onClick={andDone(() => setRevealed(voteKey(current.poll), !current.poll.closed))}>
              {current.poll.closed ? 'Reopen voting' : 'Show results'}
            </Button>
          )}
          {isFolded && (
            <Button variant="quiet" aria-expanded={showsAll} onClick={() => setShowsAll(!showsAll)}>
              {taskState ? 'Room' : 'Room and faults'}
            </Button>
          )}
          {showsAll && (
            <>
              <Button onClick={andDone(() => updateRoom({ showsCode: !room.showsCode }))}>
                {room.showsCode ? 'Hide' : 'Show'} QR code
              </Button>
              <Button onClick={() => void setLocked(!locked)}>{locked ? 'Unlock' : 'Lock'} room</Button>
              {!taskState &&
                (['crash', 'isolate'] as const).map((action) => (
                  <Button
                    key={action}
                    disabled={isSlide || faultTargets(props.lessonPlayer, action).length === 0}
                    onClick={andDone(() => startFaultVote(props.lessonPlayer, action))}
                  >
                    {`Vote to ${action}`}
                  </Button>
                ))}
              <CsvExport onExport={(separator) => void exportResults(room, separator)} />
              <Button onClick={() => setClosing(closing === room.code ? undefined : room.code)}>
                {closing === room.code ? 'Keep room open' : 'Close room…'}
              </Button>
              {closing === room.code && (
                <Button onClick={() => void closeRoom()}>Close and keep the totals</Button>
              )}
            </>
          )}
        </div>
      ) : (
        <OpenRoomForm
          onOpen={andDone(() => {
            // The rounds and hand counts so far are those of another class, or of a rehearsal.
            props.presentation.setState({ votes: {} });
          })}
        />
      )}
    </div>
  );
}
