import { withTimeout } from '../with-timeout.ts';
import type { ControlAddress, ControlChannel, Reply } from './channel.ts';
import {
  commandsForFiles,
  MAX_CERTIFICATES,
  MAX_COMMANDS_BYTES,
  readCertificateFiles,
  SHOW_CERTIFICATES,
} from './haproxy-certificates.ts';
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
/** Precedes the certificates in a reply, so that their texts are never decoded as status. */
const CERTIFICATES_HEADER = '\n# certificates\n';
/** Slow certificates must not cost the status. */
const CERTIFICATES_TIMEOUT_SECONDS = 2;

export function splitReply(text: string): { readonly status: string; readonly certificates: string } {
  const [status = ''] = text.split(CERTIFICATES_HEADER, 1);
  return { status, certificates: text.slice(status.length + CERTIFICATES_HEADER.length) };
}

/** Reads HAProxy through its sockets. Unlike unbound and NSD, HAProxy is not blocked by idle clients. */
export class HaproxyChannel implements ControlChannel {
  readonly #statsAddress: ControlAddress;
  readonly #master: ControlSocket | undefined;

  /** @param masterSocket path on the host of rackwatch; required for the data about reloads and old workers */
  constructor(statsAddress: ControlAddress, masterSocket?: string) {
    this.#statsAddress = statsAddress;
    this.#master =
      masterSocket === undefined ? undefined : new ControlSocket({ socket: masterSocket }, [PROCESS_COMMANDS]);
  }

  async ask(signal: AbortSignal): Promise<Reply> {
    const status = await new ControlSocket(this.#statsAddress, [STATUS_COMMANDS]).ask(signal);
    if (status.text === undefined) return status;
    const [processes, certificates] = await Promise.all([
      // Often the master socket does not exist, or only root can read it. Then only the data about reloads are missing.
      this.#master ? textOrNothing(this.#master, signal) : '',
      this.#askForCertificates(withTimeout(signal, 1000 * CERTIFICATES_TIMEOUT_SECONDS)),
    ]);
    return { text: `${status.text}\n${processes}${CERTIFICATES_HEADER}${certificates}` };
  }

  async #askForCertificates(signal: AbortSignal): Promise<string> {
    const ask = (commands: string) => textOrNothing(new ControlSocket(this.#statsAddress, [commands]), signal);
    let text = await ask(SHOW_CERTIFICATES);
    for (const commands of commandsForFiles(readCertificateFiles(text) ?? []))
      if (!signal.aborted) text += await ask(commands);
    return text;
  }
}

const textOrNothing = (socket: ControlSocket, signal: AbortSignal): Promise<string> =>
  socket.ask(signal).then(
    ({ text = '' }) => text,
    () => '',
  );

/** HAProxy has no control program, but Debian and Ubuntu include Perl, which can use unix sockets. */
const PERL_SCRIPT = String.raw`
sub ask {
  my ($path, $command) = @_;
  my $socket = IO::Socket::UNIX->new($path) or return '';
  print $socket "$command\n";
  my $text = join '', <$socket>, "\n";
  print $text;
  $text;
}
-e $ARGV[0] or die "$ARGV[0] does not exist\n";
ask($ARGV[0], '${STATUS_COMMANDS}') or die "connect $ARGV[0]: $!\n";
ask($ARGV[1], '${PROCESS_COMMANDS}');

print '${CERTIFICATES_HEADER}';
$SIG{ALRM} = $SIG{PIPE} = sub { exit };
alarm ${CERTIFICATES_TIMEOUT_SECONDS};
my ($header, @files) = split /\n/, ask($ARGV[0], '${SHOW_CERTIFICATES}') =~ s/^# transaction\n.*\n//gmr;
$header eq '# filename' or exit;
my @lines;
for (grep !/\r/, splice @files, 0, ${MAX_CERTIFICATES}) {
  my $command = '${SHOW_CERTIFICATES} ' . s/^\*/\\*/r =~ s/([\\; \t<])/\\$1/gr;
  my $fits = @lines && length($lines[-1] . $command) < ${MAX_COMMANDS_BYTES};
  push @lines, $fits ? pop(@lines) . ";$command" : $command;
}
ask($ARGV[0], $_) for @lines;
`;

/** Command that runs on the host of HAProxy and prints the same text as `HaproxyChannel` returns. */
export const haproxyProgram = ({ masterSocket, socket }: HaproxySockets): readonly string[] => [
  ...['perl', '-MIO::Socket::UNIX', '-e', PERL_SCRIPT, socket, masterSocket],
];
