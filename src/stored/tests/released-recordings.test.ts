import { describe, expect, it } from 'vitest';
import { verdictOnText } from '../../../tools/recordings/text.ts';
import { fixture, releasesWith } from '../../../tools/release/fixture-files.ts';
import { findingsOf, type RecordingFixture } from '../../../tools/release/recordings.ts';

describe.each(releasesWith('recordings'))('a recording of %s keeps its verdict', (release) => {
  it.each(fixture<RecordingFixture[]>(release, 'recordings'))('$name', ({ text, findings }) => {
    expect(findingsOf(verdictOnText(text))).toEqual(findings);
  });
});
