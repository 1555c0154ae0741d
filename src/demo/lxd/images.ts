import { createHash } from 'node:crypto';
import { DAY_MS } from '../../engine/units.ts';
import type { RackState } from '../state.ts';
import { allProjects, projectsWithImages } from './projects.ts';
import { ApiError, type ApiRequest, formatTime, projectOf, urlOf } from './request.ts';

interface DemoImage {
  readonly project: string;
  readonly os: string;
  readonly release: string;
  readonly type: 'container' | 'virtual-machine';
  readonly sizeBytes: number;
  /** Alias on the image server. An image without an alias was created locally and is not updated. */
  readonly alias?: string;
}

const ubuntu = { project: 'default', os: 'Ubuntu', release: 'noble', alias: '24.04' } as const;
const images: readonly DemoImage[] = [
  { ...ubuntu, type: 'container', sizeBytes: 262_144_412 },
  { ...ubuntu, type: 'virtual-machine', sizeBytes: 612_368_384 },
  { project: 'default', os: 'Debian', release: 'bookworm', type: 'container', sizeBytes: 98_566_144 },
  { project: 'ci', os: 'Ubuntu', release: 'runner', type: 'container', sizeBytes: 1_873_805_312 },
];

/** `GET /1.0/images?recursion=1` */
export function listImages(request: ApiRequest): unknown[] {
  const project = projectOf(request);
  if (!allProjects.includes(project)) throw new ApiError(404, 'Project not found');
  const owningProject = projectsWithImages.includes(project) ? project : 'default';
  return images.filter((image) => image.project === owningProject).map((image) => describeImage(image, request.state));
}

function describeImage(image: DemoImage, state: RackState) {
  const { alias, os, release, sizeBytes, type } = image;
  const ageMs = (state.faults.imageAges.get(image.project) ?? 0) * DAY_MS;
  const storedAt = alias ? lastDownloadAt(state.clock.now() - ageMs) : Date.UTC(2026, 5, 11, 9, 20);
  const architecture = 'amd64';
  return {
    auto_update: alias !== undefined,
    properties: { architecture, description: `${os} ${release} ${architecture}`, os, release },
    public: false,
    expires_at: '1970-01-01T00:00:00Z',
    profiles: ['default'],
    aliases: [{ name: `${os}-${release}-${type}`.toLowerCase(), description: '' }],
    architecture: 'x86_64',
    cached: alias !== undefined,
    filename: `${release}.squashfs`,
    fingerprint: createHash('sha256')
      .update(`${urlOf(type, release, image.project)}/${storedAt}`)
      .digest('hex'),
    size: sizeBytes,
    ...(alias ? { update_source: updateSourceOf(alias, type) } : {}),
    type,
    created_at: formatTime(storedAt - 3_600_000),
    last_used_at: formatTime(storedAt + 3_600_000),
    uploaded_at: formatTime(storedAt),
  };
}

const updateSourceOf = (alias: string, image_type: DemoImage['type']) => ({
  alias,
  certificate: '',
  protocol: 'simplestreams',
  server: 'https://cloud-images.ubuntu.com/releases',
  image_type,
});

const DOWNLOAD_TIME_OF_DAY_MS = 8 * 3_600_000;

/** Ubuntu publishes images daily, and LXD downloads them at 08:00. */
const lastDownloadAt = (now: number): number =>
  Math.floor((now - DOWNLOAD_TIME_OF_DAY_MS) / DAY_MS) * DAY_MS + DOWNLOAD_TIME_OF_DAY_MS;
