/** A script that takes the sources of apt from a host, until /etc/apt/apt.conf.d/99-updates is deleted. */
export const offerNoUpdates = `mkdir -p /srv/updates/sources
printf 'Dir::Etc::sourcelist "/dev/null";\\nDir::Etc::sourceparts "/srv/updates/sources";\\n' >/etc/apt/apt.conf.d/99-updates`

/**
 * A script that gives a host updates from a repository of its own, and no other source: of `lab-tool`, and of `containerd-lab`, which
 * must be held back. With `reboots`, the update of `lab-tool` asks for a reboot.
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

/** Prints `containerd-lab 1,lab-tool 2,` after the updates. */
export const updatedVersions = `dpkg-query -W -f '\${Package} \${Version},' containerd-lab lab-tool`
