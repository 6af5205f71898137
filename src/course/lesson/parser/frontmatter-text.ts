/** Locates the front matter, and repairs YAML as people type it. */
import type { Report } from '../problem.ts';
import { plainSpaces } from './typography.ts';

/** `---`, or the dashes that autocorrect makes of it. */
const isDelimiter = (line = ''): boolean => /^(-{3,}|-*[–—][-–—]*)$/.test(plainSpaces(line).trim());

/** The YAML, the number of its first line, and the lines of the file with the front matter blanked out. */
export function splitFrontMatter(
  lines: readonly string[],
  report: Report,
): { readonly yaml: string; readonly firstLine: number; readonly body: readonly string[] } {
  const comments = /^(\s*<!--[^]*?-->)*/.exec(lines.join('\n'))![0];
  const skipped = comments === '' ? 0 : comments.split('\n').length;
  const begin = lines.findIndex((line, i) => i >= skipped && line.trim() !== '');
  if (!isDelimiter(lines[begin])) {
    if (/^(id|title|protocol|cluster):/i.test(lines[begin] ?? ''))
      report(begin + 1, 1, 'the front matter must be between two lines of ---', 'write --- above it');
    return { yaml: '', firstLine: 1, body: lines };
  }
  let end = lines.findIndex((line, i) => i > begin && isDelimiter(line));
  if (end < 0) {
    report(begin + 1, 1, 'the front matter is not closed', 'write --- below it');
    const heading = lines.findIndex((line, i) => i > begin && line.startsWith('##'));
    end = (heading < 0 ? lines.length : heading) - 1;
  }
  return {
    yaml: repairYaml(lines.slice(begin + 1, end)),
    firstLine: begin + 2,
    body: lines.map((line, i) => (i <= end ? '' : line)),
  };
}

function repairYaml(lines: readonly string[]): string {
  let key = '';
  return lines
    .map((written) => {
      const line = written
        .replace(/^[\s\p{Cf}]*(\w+\s?:|[-–—•*])?\s*/u, (start) => plainSpaces(start).replaceAll('\t', '  '))
        .replace(/^(\w+):(?=\S)/, '$1: ')
        .replace(/^( *)[–—•*] /, '$1- ');
      key = /^(\w+) ?:/.exec(line)?.[1]?.toLowerCase() ?? key;
      if (key !== 'title' && key !== 'objectives')
        return plainSpaces(line)
          .replace(/(?<=\w)[‐‑−](?=\w)/g, '-')
          .replace(/(?<=[:,[-] *)[“„‘]([^"“”]*?)[”“’](?= *([,\]}]|$))/g, '"$1"');
      const [, prefix, value = ''] = /^(title ?: +| *- +)(.*)$/i.exec(line.trimEnd()) ?? [];
      return prefix === undefined ? line : prefix + quoteSentence(value);
    })
    .join('\n');
}

/** Quotes a title or objective that is in curly quotes, or that YAML would misread because of a colon or a leading symbol. */
function quoteSentence(value: string): string {
  const curly = /^(?:[“„«”]([^“”«»]*)[”“»]|‘([^‘]*)’)$/.exec(value);
  if (curly) return JSON.stringify(curly[1] ?? curly[2]);
  const [text = ''] = value.split(/\s#(?!\d)/);
  return !/^["'|>]/.test(text) && /:(\s|$)|^[`*@%[]|\s#\d/.test(text) ? JSON.stringify(text) : value;
}
