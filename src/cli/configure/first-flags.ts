/**
 * The files in /etc with which Debian's packages start right after their installation. By default, both programs listen
 * on all addresses. `configure` then replaces these files, when it knows the versions.
 */
export const firstFlags: Readonly<Record<string, string>> = {
  'default/prometheus': 'ARGS="--web.listen-address=127.0.0.1:9090"\n',
  'default/prometheus-alertmanager': 'ARGS="--web.listen-address=127.0.0.1:9093 --cluster.listen-address="\n',
};
