const inFolder = (folder: string, names: string) =>
  names.split(' ').map((name) => [name, `${folder}/${name}`] as const);

/** The pages that release 0.8 had directly in docs/, with their places today. The site redirects their addresses. */
export const movedPages: ReadonlyMap<string, string> = new Map([
  ...inFolder('guides', 'notifications receivers probes rolling-reboot cluster-changes incusos microcloud'),
  ...inFolder('guides', 'deployment high-availability many-clusters'),
  ...inFolder('reference', 'detection events metrics calculations benchmarks'),
  ...inFolder('development', 'architecture testing releasing'),
  ['first-cluster', 'quick-start'],
  ['chains', 'how-it-works'],
  ['accept', 'guides/silencing'],
  ['sources', 'guides/add-sources'],
  ['pages', 'guides/web-ui'],
  ['week', 'guides/reports'],
  ['command-line', 'reference/cli'],
  ['commands', 'reference/http-api'],
  ['expected', 'reference/expected-instances'],
  ['disks', 'reference/hardware'],
  ['sensors', 'reference/hardware'],
  ['files', 'reference/stored-files'],
]);
