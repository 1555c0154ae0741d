import { Marked } from 'marked';

/** The same anchors as on GitHub, where the texts are read as well. */
export const anchorOf = (heading: string): string =>
  heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}\s_-]/gu, '')
    .replaceAll(' ', '-');

/** Renders a runbook. Links to the manual become text, because rackwatch does not serve it. */
export const renderMarkdown = (markdown: string): string =>
  new Marked({
    renderer: {
      heading({ depth, text, tokens }) {
        return `<h${depth} id="${anchorOf(text)}">${this.parser.parseInline(tokens)}</h${depth}>\n`;
      },
      link({ href, tokens }) {
        return href.startsWith('../') ? this.parser.parseInline(tokens) : false;
      },
      html: ({ text }) => (text.startsWith('<!--') ? '' : text.replaceAll('<', '&lt;')),
    },
  }).parse(markdown, { async: false });
