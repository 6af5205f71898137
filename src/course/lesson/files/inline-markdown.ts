/** Writes a line of formatted text as the Markdown that gives it. */
import type { Inline } from '../rich-text.ts';

function pieceMarkdown(piece: Inline): string {
  switch (piece.kind) {
    case 'text':
      return piece.text.replace(/[\\`*_~$[\]{<]|=>/g, '\\$&');
    case 'code':
      return `\`${piece.text}\``;
    case 'emphasis':
      return `*${inlineMarkdown(piece.text)}*`;
    case 'strong':
      return `**${inlineMarkdown(piece.text)}**`;
    case 'delete':
      return `~~${inlineMarkdown(piece.text)}~~`;
    case 'rtl':
      return inlineMarkdown(piece.text);
    case 'break':
      return '<br>';
    case 'math':
      return piece.display ? `$$${piece.text}$$` : `$${piece.text}$`;
    case 'image':
      return `![${piece.text}](${piece.src})`;
    case 'link':
      return `[${inlineMarkdown(piece.text)}](${piece.href})`;
    case 'term':
      return piece.term === piece.text ? `[[${piece.term}]]` : `[[${piece.term}|${piece.text}]]`;
  }
}

export const inlineMarkdown = (text: readonly Inline[]): string => text.map(pieceMarkdown).join('');
