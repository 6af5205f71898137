/** Tells lecture files from lesson files, which are both Markdown. */
import { splitFrontMatter } from '../lesson/parser/frontmatter-text.ts';

/** Whether the front matter has the key `lecture`. Line endings must be normalized. */
export const isLectureText = (markdown: string): boolean =>
  /^lecture ?:/im.test(splitFrontMatter(markdown.slice(0, 8000).split('\n'), () => undefined).yaml);
