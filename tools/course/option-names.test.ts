import { expect, it } from 'vitest';
import { optionName } from '../../src/engine/option-names.ts';
import { readProtocolOptions } from '../../src/playback/player/scenario.ts';
import { parsed, play, protocols } from '../release/test-support.ts';

it.each(['timeout', 'patience'])('accepts the option name %s in lessons and links', (name) => {
  const lesson = parsed(
    `---\nprotocol: vr\ncluster:\n  nodes: [S1, S2, S3]\n  options: { ${name}: 77 }\n---\n\n## One\n\nText.\n`,
  );
  expect(play(lesson).player.moment().world.setup.options.patience).toBe(77);
  expect(readProtocolOptions(protocols.vr!, `${name}:77`)).toEqual({ patience: 77 });
});

it('offers each option under a distinct, standard name', () => {
  for (const protocol of Object.values(protocols)) {
    const names = Object.keys(protocol.options).map((key) => optionName(protocol, key));
    expect(names).not.toContain('patience');
    expect(names).toEqual([...new Set(names)]);
  }
});
