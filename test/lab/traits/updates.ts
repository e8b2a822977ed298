/** A script that disables all apt sources on a host. Delete /etc/apt/apt.conf.d/99-updates to restore them. */
export const offerNoUpdates = `mkdir -p /srv/updates/sources
printf 'Dir::Etc::sourcelist "/dev/null";\\nDir::Etc::sourceparts "/srv/updates/sources";\\n' >/etc/apt/apt.conf.d/99-updates`

/**
 * Returns a script that replaces a host's apt sources with a local repository. The repository has updates for `lab-tool` and
 * for `containerd-lab`, which must be held back. If `reboots` is true, updating `lab-tool` marks the host as needing a reboot.
 */
export const offerUpdates = (reboots: boolean): string => `set -e
mkdir -p /srv/updates && cd /srv/updates
for version in 1 2; do for name in lab-tool containerd-lab; do
  mkdir -p build/DEBIAN
  printf 'Package: %s\\nVersion: %s\\nArchitecture: all\\nMaintainer: lab\\nDescription: lab\\n' $name $version >build/DEBIAN/control
  printf '#!/bin/sh\\n[ %s = 1 ] || ${reboots ? 'touch /run/reboot-required' : 'true'}\\n' $version >build/DEBIAN/postinst
  chmod 755 build/DEBIAN build/DEBIAN/postinst
  file=$name-$version.deb
  dpkg-deb --build build $file
  [ $version = 2 ] || dpkg -i $file
  printf '%s\\nFilename: ./%s\\nSize: %s\\nSHA256: %s\\n\\n' "$(cat build/DEBIAN/control)" $file $(stat -c %s $file) $(sha256sum <$file | cut -c -64) >>Packages
done; done
${offerNoUpdates}
echo 'deb [trusted=yes] file:/srv/updates ./' >sources/lab.list`

/** A command that prints the versions of both packages. After patching, the output is `containerd-lab 1,lab-tool 2,`. */
export const updatedVersions = `dpkg-query -W -f '\${Package} \${Version},' containerd-lab lab-tool`
