type Command = readonly string[];

/** An endless, seeded sequence of ovn-nbctl commands that change all monitored tables and types of columns. */
export function createChanges(seed: number): { take(count: number): Command[] } {
  const random = createRandom(seed);
  const pick = <T>(list: readonly T[]): T => list[Math.floor(random() * list.length)] as T;
  const numbered = (prefix: string, count: number) => `${prefix}${Math.floor(random() * count)}`;
  const network = () => `lxd-net${Math.floor(random() * 9)}`;
  const instance = (name: string) =>
    `${name}-instance-00000000-0000-4000-8000-00000000000${Math.floor(random() * 10)}-eth0`;
  const address = () => `10.${Math.floor(random() * 9)}.0.${1 + Math.floor(random() * 250)}`;

  const changes: readonly (() => readonly Command[])[] = [
    () => [['--may-exist', 'ls-add', `${network()}-ls-int`]],
    () => [['--if-exists', 'ls-del', numbered('plain', 5)]],
    () => [['--may-exist', 'ls-add', numbered('plain', 5)]],
    () => {
      const name = network();
      return [
        ['--may-exist', 'ls-add', `${name}-ls-int`],
        ['--may-exist', 'lsp-add', `${name}-ls-int`, instance(name)],
      ];
    },
    () => [['--if-exists', 'lsp-del', instance(network())]],
    () => withPort((port) => [['lsp-set-enabled', port, pick(['enabled', 'disabled'])]]),
    () =>
      withPort((port) => [['set', 'logical_switch_port', port, `external_ids:lxd_location=${numbered('host', 3)}`]]),
    () => withPort((port) => [['remove', 'logical_switch_port', port, 'external_ids', 'lxd_location']]),
    () => {
      const logicalSwitch = `${network()}-ls-int`;
      const rule = ['to-lport', String(100 + Math.floor(random() * 5)), 'ip4', pick(['allow', 'drop', 'reject'])];
      return [
        ['--may-exist', 'ls-add', logicalSwitch],
        ['--may-exist', 'acl-add', logicalSwitch, ...rule],
      ];
    },
    () => {
      const router = `${network()}-lr`;
      const [inner, outer] = [address(), address()];
      return [
        ['--may-exist', 'lr-add', router],
        ['--if-exists', 'lr-nat-del', router, 'dnat_and_snat', outer],
        ['--may-exist', 'lr-nat-add', router, 'snat', outer, inner],
      ];
    },
    () => [['--may-exist', 'lr-add', `${network()}-lr`]],
    () => [['--if-exists', 'lr-del', `${network()}-lr`]],
    () => {
      const loadBalancer = `${network()}-lb-${numbered('v', 3)}-tcp`;
      return [['--may-exist', 'lb-add', loadBalancer, `${address()}:80`, `${address()}:80`, 'tcp']];
    },
    () => [['--if-exists', 'lb-del', `${network()}-lb-${numbered('v', 3)}-tcp`]],
    () => {
      const logicalSwitch = `${network()}-ls-int`;
      return [
        ['--may-exist', 'ls-add', logicalSwitch],
        ['acl-del', logicalSwitch],
      ];
    },
    () => [['set', 'nb_global', '.', `options:${numbered('key', 4)}=${numbered('value', 3)}`]],
    () => [['remove', 'nb_global', '.', 'options', numbered('key', 4)]],
    () => {
      const logicalSwitch = `${network()}-ls-int`;
      return [
        ['--may-exist', 'ls-add', logicalSwitch],
        ['qos-del', logicalSwitch],
        ['--may-exist', 'qos-add', logicalSwitch, 'to-lport', '10', 'ip4', `dscp=${1 + Math.floor(random() * 60)}`],
      ];
    },
    () => {
      const logicalSwitch = `${network()}-ls-int`;
      return [
        ['--may-exist', 'ls-add', logicalSwitch],
        ['--id=@dns', 'create', 'dns', `external_ids:lxd_switch=${logicalSwitch}`],
        ['add', 'logical_switch', logicalSwitch, 'dns_records', '@dns'],
      ];
    },
    () => {
      const logicalSwitch = `${network()}-ls-int`;
      return [
        ['--may-exist', 'ls-add', logicalSwitch],
        ['clear', 'logical_switch', logicalSwitch, 'dns_records'],
      ];
    },
    () => [['dhcp-options-create', `10.${Math.floor(random() * 9)}.0.0/24`, `lxd_switch=${network()}-ls-int`]],
  ];

  /** Creates the port if it is missing. */
  function withPort(commands: (port: string) => readonly Command[]): readonly Command[] {
    const name = network();
    const port = instance(name);
    return [
      ['--may-exist', 'ls-add', `${name}-ls-int`],
      ['--may-exist', 'lsp-add', `${name}-ls-int`, port],
      ...commands(port),
    ];
  }

  // A symbolic name can be used once per transaction.
  let transactions = 0;
  const unique = (commands: readonly Command[]): readonly Command[] => {
    transactions++;
    return commands.map((command) => command.map((word) => word.replaceAll('@dns', `@dns${transactions}`)));
  };
  return {
    take(count) {
      const commands: Command[] = [];
      while (commands.length < count) commands.push(...unique(pick(changes)()));
      return commands;
    },
  };
}

/** Linear congruential generator of Numerical Recipes. */
function createRandom(seed: number): () => number {
  let state = seed >>> 0;
  return () => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return state / 2 ** 32;
  };
}
