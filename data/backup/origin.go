package backup

// The origin of a meeting is another computer's second backup location, from which the meeting
// was continued. It receives the handover file of that meeting, and nothing else.

// An origin is a view of a database in which the settings of the second backup location describe
// the origin of one meeting.
type origin struct {
	Database
	meetingID string
}

func (o origin) key(key string) string { return "origin/" + o.meetingID + "/" + key }

func (o origin) Setting(key string) ([]byte, error) { return o.Database.Setting(o.key(key)) }

func (o origin) SaveSetting(key string, value []byte) error {
	return o.Database.SaveSetting(o.key(key), value)
}

// Origin returns the view of db with which [Locate] and [HasLocation] find the origin of the meeting id.
func Origin(db Database, id string) Database { return origin{db, id} }

// HasLocation reports whether db has a second backup location.
func HasLocation(db Database) bool {
	folder, _ := db.Setting(SecondLocation) // an unreadable setting counts as unset
	return len(folder) > 0
}

// SetOrigin makes folder the origin of the meeting id. Some computer must have set folder up as
// its second backup location. If that is the location of db itself, SetOrigin only notes its path.
func SetOrigin(db Database, id, folder string) error {
	marker, _ := ensureMarkerID(folder) // Locate tries again
	isOwn := marker != "" && HasLocation(db) && marker == readLocation(db).ID
	if !isOwn {
		db = Origin(db, id)
	}

	previous, _ := db.Setting(SecondLocation) // an unreadable setting is replaced
	return replaceLocation(db, string(previous), folder, marker)
}

// ShareOrigin gives the meeting copyID the origin of the meeting id, if that has one.
func ShareOrigin(db Database, id, copyID string) error {
	from, to := Origin(db, id), Origin(db, copyID)
	folder, err := from.Setting(SecondLocation)
	if len(folder) == 0 {
		return err
	}

	previous, _ := to.Setting(SecondLocation) // an unreadable setting is replaced
	return replaceLocation(to, string(previous), string(folder), readLocation(from).ID)
}

// TurnOff removes the second backup location of db, and the origin of each of its meetings.
func TurnOff(db Database) error {
	ids, _ := db.File().IDs() // saving reports an unreadable database
	for _, id := range ids {
		if o := Origin(db, id); HasLocation(o) {
			if err := o.SaveSetting(SecondLocation, nil); err != nil {
				return err
			}
		}
	}
	return db.SaveSetting(SecondLocation, nil)
}
