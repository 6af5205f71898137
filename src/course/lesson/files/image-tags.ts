/** HTML image tags, which people use in Markdown to set a size. */

export const IMAGE_TAG = /(?<!\\)<img\s(?:[^<>"]|"[^"]*")*>/gi;

function attributeOf(tag: string, name: string): string {
  const [, ...forms] =
    new RegExp(String.raw`\s${name}\s*=\s*(?:["“”]([^"“”]*)|'([^']*)|([^\s>]+))`, 'i').exec(tag) ?? [];
  return forms.join('');
}

/** The same image in Markdown. A tag without a source stays as it is. */
export function imageTagAsMarkdown(tag: string): string {
  const source = attributeOf(tag, 'src');
  return source === '' ? tag : `![${attributeOf(tag, 'alt').replace(/[[\]\\]/g, '\\$&')}](<${source}>)`;
}

export const withMarkdownImages = (markdown: string): string =>
  markdown.replace(IMAGE_TAG, imageTagAsMarkdown);
