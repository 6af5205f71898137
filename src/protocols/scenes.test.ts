/** Plays every scene, checking its claims and its recorded narration. `-u` updates the narration. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { resolve } from '../node/files/paths.ts';
import { playScene, readScene, sceneFiles } from '../../tools/testing/scenes.ts';
import { allProtocols } from './index.ts';

const protocols = await allProtocols();

it.each(sceneFiles())('%s', async (file) => {
  const scene = readScene(file, readFileSync(file, 'utf8'), protocols);
  await expect(playScene(scene)).toMatchFileSnapshot(resolve(file));
});
