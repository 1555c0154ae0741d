import { cluster, type Template, template } from '../framework/template.ts';

/* Messages look a drive up, because labels for its bay and OSD would restart the alert whenever a source is silent. */

/** Starts a loop over at most `count` drives. @param values the template's expressions for the verbs in `matchers` */
export const eachDrive = (
  matchers: string,
  values: string,
  { count = 1, metric = 'rackwatch_drive_info' } = {},
): Template =>
  template`{{ range printf "topk(${count}, group by (member, drive, serial, bay, daemons) (${metric}{${cluster}=%q, ${matchers}}))" $labels.${cluster} ${values} | query }}`;

/** Inside of the loop: `WKD3F8K2 in bay 1`. @param name replaces an unknown serial number */
export const serialAndBay = (name = '.Labels.drive'): string =>
  `{{ or .Labels.serial ${name} }}{{ with .Labels.bay }} in {{ if not (match "(?i)bay|slot" .) }}bay {{ end }}{{ . }}{{ end }}`;

/** Inside of the loop: `WKD3F8K2 in bay 1 of langara (osd.5)`. */
export const driveInFull = (name?: string): string =>
  `${serialAndBay(name)}{{ with .Labels.member }} of {{ . }}{{ end }}{{ with .Labels.daemons }} ({{ . }}){{ end }}`;
