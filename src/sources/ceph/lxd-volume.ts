/** The LXD instance or custom volume that an RBD image belongs to. */
export interface LxdVolume {
  readonly kind: 'container' | 'virtual-machine' | 'custom';
  readonly project: string;
  /** Name of the instance or custom volume. */
  readonly name: string;
}

/**
 * Parses the name that LXD gives to an RBD image: `<kind>_<project>_<name>`, without the project for instances of the
 * default project. Images of virtual machines end in `.block`. Projects and instances cannot have underscores in their
 * names, but custom volumes can (lxd/storage/drivers/driver_ceph_utils.go, getRBDVolumeName, and lxd/project).
 */
export function parseLxdVolume(image: string): LxdVolume | undefined {
  const [, kind, rest = ''] = /^(container|virtual-machine|custom)_(.+?)(?:\.block|\.iso)?$/.exec(image) ?? [];
  const words = rest.split('_');
  if (kind === 'custom') {
    const [project = '', ...name] = words;
    return name.length === 0 ? undefined : { kind, project, name: name.join('_') };
  }
  if ((kind !== 'container' && kind !== 'virtual-machine') || words.length > 2) return undefined;
  const [project, name] = words.length === 1 ? ['default', words[0]] : words;
  return project && name ? { kind, project, name } : undefined;
}
