import { expect, it } from 'vitest';
import { LineSplitter } from './lines.ts';

it.each(['\n', '\r\n', '\r'])('splits at %j, wherever a chunk ends', (end) => {
  const bytes = Buffer.from(['one', '', 'three', ''].join(end));
  for (let at = 2; at < bytes.length; at++) {
    const lines: string[] = [];
    const splitter = new LineSplitter((text, line) => lines.push(`${line} ${text}`));
    for (const chunk of [bytes.subarray(0, at), bytes.subarray(at)]) splitter.push(chunk);
    splitter.end();
    expect(lines).toEqual(['1 one', '2 ', '3 three']);
  }
});
