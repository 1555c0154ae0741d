import type { ControlAddress, ControlChannel, Reply } from './channel.ts';
import { ControlSocket } from './socket.ts';

export interface HaproxySockets {
  /** `stats socket` in HAProxy's configuration. */
  readonly socket: string;
  /** Socket of the master process (option `-S`). Without it, reloads are unknown. */
  readonly masterSocket: string;
}

const STATUS = 'show info;show stat;show servers state';
/** Without `quit`, the master keeps the connection open. */
const PROCESSES = 'show proc;quit';

/** Reads HAProxy through its sockets. Unlike unbound and NSD, HAProxy is not blocked by idle clients. */
export class HaproxyChannel implements ControlChannel {
  readonly #workers: ControlSocket;
  readonly #master: ControlSocket | undefined;

  /** @param masterSocket path on the host of rackwatch; without it, reloads and old workers are unknown */
  constructor(workers: ControlAddress, masterSocket?: string) {
    this.#workers = new ControlSocket(workers, [STATUS]);
    this.#master = masterSocket === undefined ? undefined : new ControlSocket({ socket: masterSocket }, [PROCESSES]);
  }

  async ask(signal: AbortSignal): Promise<Reply> {
    const status = await this.#workers.ask(signal);
    if (status.text === undefined || !this.#master) return status;
    // Often the master socket does not exist, or only root can read it. Then only the data about reloads are missing.
    const processes: Reply = await this.#master.ask(signal).catch(() => ({ text: '' }));
    return { text: `${status.text}\n${processes.text ?? ''}` };
  }
}

/** HAProxy has no control program, but Debian and Ubuntu include Perl, which can use unix sockets. */
const SCRIPT = `
sub ask {
  my ($path, $command) = @_;
  my $socket = IO::Socket::UNIX->new($path) or return 0;
  print $socket "$command\\n";
  print while <$socket>;
  print "\\n";
}
-e $ARGV[0] or die "$ARGV[0] does not exist\\n";
ask($ARGV[0], '${STATUS}') or die "connect $ARGV[0]: $!\\n";
ask($ARGV[1], '${PROCESSES}');
`;

/** Command that runs on the host of HAProxy and prints the same text as `HaproxyChannel` returns. */
export const haproxyProgram = ({ masterSocket, socket }: HaproxySockets): readonly string[] => [
  ...['perl', '-MIO::Socket::UNIX', '-e', SCRIPT, socket, masterSocket],
];
