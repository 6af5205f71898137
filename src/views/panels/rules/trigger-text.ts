/** Describes rule triggers. */
import type { Stimulus } from '../../../engine/rule.ts';
import { displayName, type ViewModel } from '../../../engine/view-model.ts';

const describeMessageTypes = (types: readonly string[]): string => {
  const article = /^[AEIOU]/.test(types[0] ?? '') ? 'an' : 'a';
  const last = types.length > 1 ? ` or ${types[types.length - 1]}` : '';
  return `${article} ${types.slice(0, Math.max(1, types.length - 1)).join(', ')}${last}`;
};

/** What a rule waits for: `an AppendEntries`, `the election timer`. */
export function stimulusInWords(stimulus: Stimulus, viewModel: ViewModel): string {
  switch (stimulus.on) {
    case 'message': {
      const { types } = stimulus;
      return types.length === 0
        ? 'any message'
        : describeMessageTypes(types.map((type) => displayName(viewModel, type)));
    }
    case 'timer':
      return `the ${displayName(viewModel, stimulus.timer)} timer`;
    case 'command':
      return 'a command';
    case 'boot':
      return 'a start or restart';
    case 'whenever':
      return 'its condition, which is checked after every event';
    case 'enough':
      return `a threshold of matching ${displayName(viewModel, stimulus.type)} messages`;
  }
}
