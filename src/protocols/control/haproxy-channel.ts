import type { ControlAddress, ControlChannel, Reply } from './channel.ts';
import { ControlSocket } from './socket.ts';

export interface HaproxySockets {
  /** `stats socket` in HAProxy's configuration. */
  readonly socket: string;
  /** Socket of the master process (option `-S`). Required for the data about reloads. */
  readonly masterSocket: string;
}

const STATUS_COMMANDS = 'show info;show stat;show servers state';
/** Without `quit`, the master keeps the connection open. */
const PROCESS_COMMANDS = 'show proc;quit';

/** Reads HAProxy through its sockets. Unlike unbound and NSD, HAProxy is not blocked by idle clients. */
export class HaproxyChannel implements ControlChannel {
  readonly #statsSocket: ControlSocket;
  readonly #master: ControlSocket | undefined;

  /** @param masterSocket path on the host of rackwatch; required for the data about reloads and old workers */
  constructor(statsAddress: ControlAddress, masterSocket?: string) {
    this.#statsSocket = new ControlSocket(statsAddress, [STATUS_COMMANDS]);
    this.#master =
      masterSocket === undefined ? undefined : new ControlSocket({ socket: masterSocket }, [PROCESS_COMMANDS]);
  }

  async ask(signal: AbortSignal): Promise<Reply> {
    const status = await this.#statsSocket.ask(signal);
    if (status.text === undefined || !this.#master) return status;
    // Often the master socket does not exist, or only root can read it. Then only the data about reloads are missing.
    const processes: Reply = await this.#master.ask(signal).catch(() => ({ text: '' }));
    return { text: `${status.text}\n${processes.text ?? ''}` };
  }
}

/** HAProxy has no control program, but Debian and Ubuntu include Perl, which can use unix sockets. */
const PERL_SCRIPT = `
sub ask {
  my ($path, $command) = @_;
  my $socket = IO::Socket::UNIX->new($path) or return 0;
  print $socket "$command\\n";
  print while <$socket>;
  print "\\n";
}
-e $ARGV[0] or die "$ARGV[0] does not exist\\n";
ask($ARGV[0], '${STATUS_COMMANDS}') or die "connect $ARGV[0]: $!\\n";
ask($ARGV[1], '${PROCESS_COMMANDS}');
`;

/** Command that runs on the host of HAProxy and prints the same text as `HaproxyChannel` returns. */
export const haproxyProgram = ({ masterSocket, socket }: HaproxySockets): readonly string[] => [
  ...['perl', '-MIO::Socket::UNIX', '-e', PERL_SCRIPT, socket, masterSocket],
];
