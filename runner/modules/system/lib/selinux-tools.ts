/** Shell code that exits if SELinux is disabled, unless `$ignore` is `yes`. */
export const requireSelinux = `LC_ALL=C
PATH=$PATH:/usr/sbin:/sbin
export LC_ALL PATH
if [ "$ignore" != yes ] && [ ! -e /sys/fs/selinux/enforce ]; then
  echo 'SELinux is disabled on this host' >&2
  exit 1
fi
`
