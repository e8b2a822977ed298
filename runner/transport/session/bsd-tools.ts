import { execFile } from 'node:child_process'
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

const programs = ['stat', 'md5sum', 'sha1sum', 'sha224sum', 'sha256sum', 'sha384sum', 'sha512sum']

/**
 * Emulates GNU `stat -c` and the checksum programs for the calls that the file modules make. Other calls go to the system's
 * program. `find` and `xargs` must be able to run it, so it cannot be a shell function. Perl ships with macOS and starts fast.
 */
const adapter = String.raw`#!/usr/bin/env perl
use strict;
my ($directory, $program) = $0 =~ m{(.*)/(.*)}s;
my @words = @ARGV;
my $status = 0;
sub failed { print STDERR "$program: $_[0]: $!\n"; $status = 1 }
sub pass_on {
  $ENV{PATH} = join ':', grep { $_ ne $directory } split /:/, $ENV{PATH};
  exec { $program } $program, @ARGV or failed('cannot run');
  exit 127;
}
if ($program eq 'stat') {
  my $follow = $words[0] eq '-L' && shift @words;
  my ($option, $format) = splice @words, 0, 2;
  pass_on() if $option ne '-c' || $format =~ /%[^afdihugsXYZxyzUGn]/;
  shift @words if $words[0] eq '--';
  for my $path (@words) {
    my @stat = $follow ? stat $path : lstat $path or do { failed($path); next };
    my %field = (n => $path, f => sprintf('%x', $stat[2]), a => sprintf('%o', $stat[2] & 07777));
    @field{qw(d i h u g s X Y Z)} = @stat[0, 1, 3, 4, 5, 7, 8, 9, 10];
    if ($format =~ /%[xyz]/) {
      require Time::HiRes;
      my @exact = $follow ? Time::HiRes::stat($path) : Time::HiRes::lstat($path);
      @field{qw(x y z)} = map { sprintf '%.9f', $_ } @exact[8, 9, 10];
    }
    $field{U} = getpwuid($stat[4]) // 'UNKNOWN';
    $field{G} = getgrgid($stat[5]) // 'UNKNOWN';
    print $format =~ s/%(.)/$field{$1}/gr, "\n";
  }
  exit $status;
}
pass_on() if @words && shift(@words) ne '--';
require Digest;
my $algorithm = uc($program =~ s/sum$//r =~ s/^sha/sha-/r);
for my $path (@words ? @words : '-') {
  my $file;
  ($path eq '-' ? open $file, '<&', \*STDIN : open $file, '<', $path) or do { failed($path); next };
  binmode $file;
  print Digest->new($algorithm)->addfile($file)->hexdigest, "  $path\n";
}
exit $status;
`

const environments = new Map<string | undefined, Promise<NodeJS.ProcessEnv>>()

/** Returns extra environment variables for local shells: a PATH that includes the adapter if the controller has BSD tools. */
export function bsdEnvironment(): Promise<NodeJS.ProcessEnv> {
  const { PATH } = process.env
  return environments.getOrInsertComputed(PATH, () =>
    hasGnuTools().then((has) => (has ? {} : { PATH: `${writeAdapter()}:${PATH ?? '/usr/bin:/bin'}` })),
  )
}

function hasGnuTools(): Promise<boolean> {
  const check = 'PATH=$PATH:/usr/bin:/bin; command -v sha256sum && exec stat -c %s /'
  return new Promise((resolve) =>
    execFile('/bin/sh', ['-c', check], (error) => resolve(typeof error?.code !== 'number')),
  )
}

function writeAdapter(): string {
  const directory = mkdtempSync(join(tmpdir(), 'tsplay-tools-'))
  process.once('exit', () => rmSync(directory, { recursive: true, force: true }))
  chmodSync(directory, 0o755)
  for (const program of programs) writeFileSync(join(directory, program), adapter, { mode: 0o755 })
  return directory
}
