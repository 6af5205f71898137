/** The options that a search or a counterexample ran with. */
import type { ReactElement } from 'react';
import { optionsInWords, type OptionValues } from '../../drivers/checker/options-in-words.ts';
import type { Protocol } from '../../engine/protocol.ts';

export function OptionsUsed({
  protocol,
  values,
}: {
  readonly protocol: Protocol;
  readonly values: OptionValues;
}): ReactElement | null {
  const words = optionsInWords(protocol, values);
  return words === '' ? null : (
    <p className="checker-how checker-options">
      <b>Options.</b> {words}
    </p>
  );
}
