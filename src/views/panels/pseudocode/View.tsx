/** Draws pseudocode, with the lines that ran highlighted and their actual values. */
import { type ReactElement } from 'react';
import type { Protocol } from '../../../engine/protocol.ts';
import { Switch } from '../../ui/Switch.tsx';
import type { TracedLine, TracedProcedure } from './trace.ts';
import './view.css';

const KEYWORDS = /^(on|if|else|and|when|while|for each|for|with|to|at|in)\b/;

/** A line's text, struck out if a switch has disabled it. */
function Code({ text, disabled }: Pick<TracedLine, 'text' | 'disabled'>): ReactElement {
  const keyword = KEYWORDS.exec(text)?.[0] ?? '';
  const code = (
    <>
      {keyword && <b>{keyword}</b>}
      {text.slice(keyword.length)}
    </>
  );
  return disabled === '' ? <span translate="no">{code}</span> : <s translate="no">{code}</s>;
}

const Instead = ({ text }: { readonly text: string }): ReactElement | null =>
  text === '' ? null : <span className="code-instead">Switched off. {text}</span>;

/** Lets the reader switch lines off. */
export interface CodeSwitch {
  readonly protocol: Protocol;
  readonly off: readonly string[];
  readonly onSwitch: (rule: string, on: boolean) => void;
}

/** A line has one switch: its first, or the one that is off. */
function LineSwitch(props: {
  readonly line: Pick<TracedLine, 'text' | 'switches'>;
  readonly control: CodeSwitch | undefined;
}): ReactElement | undefined {
  const { line, control } = props;
  const id = line.switches.find((one) => control?.off.includes(one)) ?? line.switches[0];
  if (!control || id === undefined) return undefined;
  return (
    <span className="code-switch" title={`Switch this rule off: ${control.protocol.switches[id]!.says}`}>
      <Switch
        on={!control.off.includes(id)}
        label={<span className="visually-hidden">Rule: {line.text}</span>}
        onSwitch={(on) => control.onSwitch(id, on)}
      />
    </span>
  );
}

interface ProcedureProps extends TracedProcedure {
  readonly control: CodeSwitch | undefined;
  /** The lines of the procedure above, whose notes are not repeated. */
  readonly above: readonly TracedLine[];
}

function ProcedureView(props: ProcedureProps): ReactElement {
  const { header, disabled, switches, hasRun, lines, above, control } = props;
  const isNew = (line: TracedLine): boolean =>
    [...above, ...lines].find((one) => one.disabled === line.disabled) === line;
  return (
    <ul className="code-procedure" data-running={hasRun || undefined}>
      <li className="code-line code-header">
        <Code text={header} disabled={disabled} />
        <LineSwitch line={{ text: header, switches }} control={control} />
        {!above.some((line) => line.disabled === disabled) && <Instead text={disabled} />}
      </li>
      {lines.map((line, i) => (
        <li key={i} className="code-line" data-state={line.state} data-depth={Math.min(line.depth + 1, 3)}>
          {line.state !== 'idle' && (
            <span className="visually-hidden">{line.state === 'ran' ? 'Ran: ' : 'Not taken: '}</span>
          )}
          <Code {...line} />
          <LineSwitch {...{ line, control }} />
          {line.values !== '' && (
            <span translate="no" className="code-values">
              {line.values}
            </span>
          )}
          {isNew(line) && <Instead text={line.disabled} />}
        </li>
      ))}
    </ul>
  );
}

interface PseudocodeProps {
  readonly procedures: readonly TracedProcedure[];
  readonly switches?: CodeSwitch | undefined;
}

export function PseudocodeView({ procedures, switches }: PseudocodeProps): ReactElement {
  return (
    <div className={switches ? 'code code-switchable' : 'code'} lang="en">
      {procedures.map((procedure, i) => (
        <ProcedureView
          key={`${procedure.role} ${procedure.header}`}
          {...procedure}
          control={switches}
          above={procedures[i - 1]?.lines ?? []}
        />
      ))}
    </div>
  );
}

/** All procedures, under a heading for each role. */
export function AlgorithmView({ procedures, switches }: PseudocodeProps): ReactElement {
  return (
    <div className="code-roles">
      {[...new Set(procedures.map(({ role }) => role))].map((role) => (
        <div key={role}>
          <h3 className="label">{role}</h3>
          <PseudocodeView procedures={procedures.filter((one) => one.role === role)} switches={switches} />
        </div>
      ))}
    </div>
  );
}
