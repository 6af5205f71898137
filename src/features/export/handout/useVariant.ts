/** The variant that a handout shows. */
import { useEffect, useState } from 'react';
import { keepAddress } from '../../../app/shell/address.ts';
import type { HandoutVariant } from './variant.ts';

export interface VariantChoice {
  readonly variant: HandoutVariant;
  readonly choose: (variant: HandoutVariant) => void;
}

/** The address follows without a navigation, which would take the focus from the switch. */
export function useVariant(
  initial: HandoutVariant,
  addressOf: (variant: HandoutVariant) => string,
): VariantChoice {
  const [chosen, choose] = useState<HandoutVariant>();
  const address = chosen && addressOf(chosen);
  useEffect(() => (address === undefined ? undefined : keepAddress(address)), [address]);
  return { variant: chosen ?? initial, choose };
}
