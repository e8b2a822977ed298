/**
 * Writes to the current directory without a pause: it moves money between the accounts of a SQLite database, and then stores the
 * number of the transfer in a file through mmap. So at every moment, that file is at most one behind.
 */
export const writer = `
import mmap, os, random, sqlite3, struct
db = sqlite3.connect('bank.db', isolation_level=None)
db.execute('pragma synchronous = off')
db.execute('begin')
db.execute('create table if not exists accounts (id integer primary key, balance, note)')
db.execute('create index if not exists by_note on accounts (note)')
if db.execute('select count(*) from accounts').fetchone()[0] == 0:
    db.executemany('insert into accounts values (?, 0, randomblob(400))', [(id,) for id in range(5000)])
db.execute('commit')
if not os.path.exists('counter'):
    open('counter', 'wb').write(bytes(8))
counter = mmap.mmap(os.open('counter', os.O_RDWR), 8)
number = db.execute('pragma user_version').fetchone()[0]
while True:
    counter[:] = struct.pack('<Q', number)
    number += 1
    db.execute('begin')
    for amount in [7, -7]:
        db.execute('update accounts set balance = balance + ?, note = randomblob(400) where id = ?', (amount, random.randrange(5000)))
    db.execute('pragma user_version = %d' % number)
    db.execute('commit')
`

/** Prints `whole` and the number of transfers if the files in the current directory are of one moment. */
export const checker = `
import sqlite3, struct
try:
    db = sqlite3.connect('bank.db')
    value = lambda query: db.execute(query).fetchone()[0]
    number = value('pragma user_version')
    behind = number - struct.unpack('<Q', open('counter', 'rb').read())[0]
    is_whole = value('pragma integrity_check') == 'ok' and value('select sum(balance) from accounts') == 0 and behind in (0, 1)
    print('whole' if is_whole else 'torn', number)
except sqlite3.DatabaseError as error:
    print('torn', error)
`

/** The commands of docs/volumes.md that unpack the copy in `$copy` into the current directory. */
export const unpackByHand = `tar -xpf "$copy/files.tar" --numeric-owner --xattrs --xattrs-include='*'
find . -type l -delete
find . -printf '%y %p\\0' | LC_ALL=C sort -z | LC_ALL=C comm -z -23 - "$copy/names" | cut -z -c 3- | xargs -0r rm -rf
tar -xpf "$copy/changes.tar" --numeric-owner --xattrs --xattrs-include='*' --delay-directory-restore`
