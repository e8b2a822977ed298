/** A script that fills the current directory with odd names and each kind of file but sockets. Only root gets other owners and devices. */
export const makeTree = `python3 - <<'END'
import os, struct
for name in [b'plain', b'-rf', b'a b', b'line\\nbreak', b'back\\\\slash', b'*', b'\\xff\\xfe', 'größe'.encode(), b'n' * 255]:
    with open(name, 'wb') as file:
        file.write(name * 3)
os.makedirs('deep/' + 'd' * 200 + '/' + 'e' * 200)
os.mkdir('empty')
open('deep/first', 'w').write('linked')
os.link('deep/first', 'second')
os.symlink('/etc/passwd', 'absolute')
os.symlink('../nowhere', 'deep/dangling')
os.symlink('deep', 'inner')
os.mkfifo('fifo')
with open('sparse', 'wb') as file:
    file.seek(64 << 20)
    file.write(b'end')
os.setxattr('plain', 'user.note', b'\\0binary')
entries = [(1, 6, -1), (2, 4, 4321), (4, 4, -1), (16, 4, -1), (32, 0, -1)]
os.setxattr('a b', 'system.posix_acl_access', struct.pack('<I', 2) + b''.join(struct.pack('<HHi', *entry) for entry in entries))
if os.getuid() == 0:
    os.chown('plain', 999, 70)
    os.chown('deep', 33, 100000)
    os.lchown('absolute', 1000, 1000)
    os.mknod('null', 0o20666, os.makedev(1, 3))
os.chmod('-rf', 0o4751)
os.chmod('empty', 0o3770)
os.utime('*', ns=(0, 1234567890123456789))
os.utime('deep', ns=(0, 4102444800000000001))
END`

/** A script that prints the content and the metadata of all entries below the current directory. It shares no code with the copy. */
export const describeTree = `python3 - <<'END'
import hashlib, os, stat
inodes = {}
for path in sorted([b'.'] + [os.path.join(top, name) for top, folders, files in os.walk(b'.') for name in folders + files]):
    found = os.lstat(path)
    line = [path, oct(found.st_mode), found.st_uid, found.st_gid, found.st_mtime_ns, found.st_rdev, inodes.setdefault(found.st_ino, path)]
    line += [(name, os.getxattr(path, name, follow_symlinks=False)) for name in sorted(os.listxattr(path, follow_symlinks=False))]
    if stat.S_ISREG(found.st_mode):
        line += [hashlib.sha256(open(path, 'rb').read()).hexdigest(), found.st_blocks * 512 < found.st_size / 2]
    if stat.S_ISLNK(found.st_mode):
        line.append(os.readlink(path))
    if not stat.S_ISSOCK(found.st_mode):
        print(line)
END`
