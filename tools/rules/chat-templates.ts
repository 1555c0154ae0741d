/* Templates of Alertmanager take no parameters and cannot filter each other's output, so each chat gets its own copy. */

const escapes = {
  slack: '| reReplaceAll "&" "&amp;" | reReplaceAll "<" "&lt;" | reReplaceAll ">" "&gt;"',
  discord: '| reReplaceAll "[\\\\\\\\*_~`|<\\\\[]" "\\\\$0"',
};

const COPIED = /"rackwatch\.(title|page|page\.alerts)"/g;

/** Copies the templates of page.tmpl that have foreign text, with escaping in place of each `| print`. */
export function renderChatTemplates(page: string, command: string): string {
  const definitions = page
    .replaceAll(/^\{\{\/\*.*?\*\/\}\}\n/gms, '')
    .split(/^(?=\{\{ define )/m)
    .filter((definition) => definition.split('\n')[0]?.match(COPIED));
  const copies = Object.entries(escapes).flatMap(([chat, filter]) =>
    definitions.map((text) =>
      text
        .trim()
        .replaceAll(COPIED, `"rackwatch.${chat}.$1"`)
        .replaceAll(/\| print\b/g, () => filter),
    ),
  );
  const notice = `{{/* Generated from page.tmpl by \`${command}\`. Slack and Discord would read mentions, links and emphasis in names. */}}`;
  return `${[notice, ...copies].join('\n\n')}\n`;
}
