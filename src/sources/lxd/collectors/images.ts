import { gauge } from '../../../engine/metric.ts';
import type { Image } from '../../../protocols/lxd/api.ts';
import { parseTimestamp } from '../../../protocols/lxd/limits.ts';
import { listInProject, projectsWithFeature } from '../../../protocols/lxd/project-lists.ts';
import { readEach } from '../../../protocols/lxd/read-each.ts';
import { type ClusterCollector, itemTimeoutMs } from './collector.ts';

const labels = ['project'] as const;

const imageCount = gauge('lxd_project_images', {
  help: 'Images of the project, including images cached for its instances.',
  labels,
});
const totalSize = gauge('lxd_project_images_size_bytes', { help: 'Total size of the images of the project.', labels });
const lastUpdateTime = gauge('lxd_project_images_auto_updated_timestamp_seconds', {
  help: 'Time at which the server last stored an automatically updated image, in seconds since the epoch.',
  labels,
});

export const images: ClusterCollector = {
  name: 'images',
  help: 'Number, size and newest automatic update of the images of each project.',
  scope: 'cluster',
  metrics: [imageCount, totalSize, lastUpdateTime],
  entryKeys: { imageUpdates: ['project'] },
  async collect({ client, config, emit, reportItemError, signal }) {
    const imageUpdates: { project: string; at: number }[] = [];
    await readEach({
      // Projects without `features.images` use the images of the `default` project.
      items: await projectsWithFeature(client, 'images', signal),
      signal,
      timeoutMs: itemTimeoutMs(config),
      async read(project, deadline) {
        const projectImages = await listInProject<Image>(client, 'images', project, deadline);
        // The project was deleted.
        if (!projectImages) return;
        emit(imageCount, { project }, projectImages.length);
        const totalBytes = projectImages.reduce((total, image) => total + image.size, 0);
        emit(totalSize, { project }, totalBytes);
        const updateTimes = projectImages.flatMap((image) =>
          image.auto_update ? (parseTimestamp(image.uploaded_at) ?? []) : [],
        );
        if (updateTimes.length === 0) return;
        const at = Math.max(...updateTimes);
        emit(lastUpdateTime, { project }, at);
        imageUpdates.push({ project, at });
      },
      onFailure: (project, error) => reportItemError(`images of project ${project}`, error),
    });
    return { imageUpdates };
  },
};
