import { posix } from 'node:path';
import { Marked, type TokenizerExtension } from 'marked';
import { faultsByName } from '../checks/index.ts';

/** The same anchors as on GitHub, where the texts are read as well. */
export const anchorOf = (heading: string): string =>
  heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}\s_-]/gu, '')
    .replaceAll(' ', '-');

export const RUNBOOKS = 'alerts/runbooks/';

/** A Markdown file of the package. */
export interface Text {
  /** From the folder of the package. */
  readonly file: string;
  readonly markdown: string;
  /** All files that rackwatch serves. */
  readonly served: ReadonlySet<string>;
}

/** The page of a file, without a leading slash. */
export const urlOfText = (file: string): string =>
  file.startsWith(RUNBOOKS) ? `runbooks/${file.slice(RUNBOOKS.length)}` : `manual/${file}`;

const FAULT_NAME = /\b(?:[A-Z][a-z\d]+){2,}\b/;

/** Turns the name of another fault into a link to its runbook. */
const faultLinks = (file: string): TokenizerExtension => ({
  name: 'fault',
  level: 'inline',
  start: (text) => FAULT_NAME.exec(text)?.index,
  tokenizer(text) {
    const [name = ''] = /^\w+/.exec(text) ?? [];
    const target = `${RUNBOOKS}${name}.md`;
    if (this.lexer.state.inLink || !FAULT_NAME.test(name) || !faultsByName.has(name) || target === file) return;
    const href = posix.relative(posix.dirname(file), target);
    return { type: 'link', raw: name, href, text: name, tokens: [{ type: 'text', raw: name, text: name }] };
  },
});

/** A link to a file that rackwatch does not serve becomes text. @param editCode changes each command */
export function renderMarkdown({ file, markdown, served }: Text, editCode = (code: string) => code): string {
  return new Marked({
    extensions: [faultLinks(file)],
    walkTokens(token) {
      if (token.type === 'code' || token.type === 'codespan') token.text = editCode(token.text);
    },
    renderer: {
      heading({ depth, text, tokens }) {
        return `<h${depth} id="${anchorOf(text)}">${this.parser.parseInline(tokens)}</h${depth}>\n`;
      },
      link({ href, tokens }) {
        if (/^(https?:|#)/.test(href)) return false;
        const [path = '', anchor] = href.split('#');
        const [target, label] = [posix.join(posix.dirname(file), path), this.parser.parseInline(tokens)];
        if (!served.has(target)) return label;
        const url = posix.relative(posix.dirname(urlOfText(file)), urlOfText(target));
        return `<a href="${encodeURI(anchor ? `${url}#${anchor}` : url)}">${label}</a>`;
      },
      image: () => '',
      html: ({ text }) => (text.startsWith('<!--') ? '' : text.replaceAll('<', '&lt;')),
    },
  }).parse(markdown, { async: false });
}
