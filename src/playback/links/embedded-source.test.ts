import { expect, it } from 'vitest';
import { enclosed, textEnclosed } from './embedded-source.ts';

it('encloses a lesson so that no text of it ends the element', () => {
  const markdown = '## </script><!-- & \u2028';
  const element = enclosed(markdown, 'scorm');
  expect(element.match(/</g)).toHaveLength(2);
  expect(element).toContain('>{"assignment":"scorm",');
  expect(textEnclosed(`<script>1</script>${element}<script>2</script>`)).toBe(markdown);
});

it('finds no lesson in another page, or in a damaged one', () => {
  expect(textEnclosed('<script>{"markdown":"x"}</script>')).toBeUndefined();
  expect(textEnclosed(enclosed('x').replace('}', ''))).toBeUndefined();
  expect(textEnclosed(enclosed('x').replace('"x"', '7'))).toBeUndefined();
});
