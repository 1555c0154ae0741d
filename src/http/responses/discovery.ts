import type { App } from '../../app.ts';

/** An entry of `/service-discovery/SOURCE`: a target group in the http_sd format of Prometheus. */
export interface TargetGroupResponse {
  readonly targets: readonly string[];
  readonly labels: {
    readonly __meta_rackwatch_member: string;
    readonly __meta_rackwatch_module?: string;
    readonly __meta_rackwatch_project?: string;
    readonly __meta_rackwatch_name?: string;
  };
}

export const toTargetGroupResponse = (
  { address, instance, member, module }: ReturnType<App['discover']>[number],
  port: string | undefined,
): TargetGroupResponse => ({
  targets: [port === undefined ? address : `${address}:${port}`],
  labels: {
    __meta_rackwatch_member: member,
    ...(module === undefined ? {} : { __meta_rackwatch_module: module }),
    ...(instance && { __meta_rackwatch_project: instance.project, __meta_rackwatch_name: instance.name }),
  },
});
