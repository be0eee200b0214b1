package fault

import (
	"errors"

	"thuky/meeting/lang"
)

// A fault is one value here. Its sentence says what is wrong and what to do: %s is where, %m the meeting, %t what was typed, %l the
// line of an archive. One that is made by errors.New gets its sentence where it is found.

// Errors about the database as a whole. Each comes wrapped in an *Error that names the file.
var (
	// ErrNoDatabase is returned when a database must exist and does not.
	ErrNoDatabase = misuse("there is no database", lang.Text{
		"Không có cơ sở dữ liệu tại %s: lập bằng “thuky”, hoặc kiểm tra đường dẫn sau --db.",
		"There is no database at %s: make it with “thuky”, or check the path after --db.",
	})
	// ErrInUse is returned when another process holds the database.
	ErrInUse = failure("the database is in use by another program", lang.Text{
		"Cơ sở dữ liệu %s đang được một chương trình khác mở: đóng chương trình đó hoặc chọn tệp khác bằng --db.",
		"The database %s is open in another program: close that one, or name another file with --db.",
	}, ofOutput(lang.Text{
		"%s đang được một chương trình khác mở: đóng chương trình đó hoặc chọn tên tệp khác.",
		"%s is open in another program: close that one, or choose another name.",
	}))
	// ErrNotDatabase is returned for a file, folder or device that is not this program's. It is left untouched.
	ErrNotDatabase = misuse("not a database of this program", lang.Text{
		"%s không phải là cơ sở dữ liệu của chương trình này, tệp được giữ nguyên: chọn tệp khác bằng --db.",
		"%s is not a database of this program and was left as it is: name another file with --db.",
	})
	// ErrNewerSchema is returned for a database that a newer program wrote. It is left untouched.
	ErrNewerSchema = misuse("the database was written by a newer version of this program", lang.Text{
		"%s do một phiên bản mới hơn tạo ra, tệp được giữ nguyên: hãy dùng phiên bản mới.",
		"%s was written by a newer version of this program and was left as it is: use the newer version.",
	})
	// ErrReadOnly is returned for writing to what can only be read.
	ErrReadOnly = failure("the database can only be read", lang.Text{
		"%s chỉ đọc được, không ghi được: bỏ thuộc tính chỉ đọc hoặc chép sang nơi khác rồi dùng --db.",
		"%s can only be read: make it writable, or copy it elsewhere and name the copy with --db.",
	}, ofOutput(lang.Text{
		"Không ghi được %s vì nơi ấy chỉ đọc được: chọn nơi khác.",
		"%s lies where nothing can be written: choose another place.",
	}))
	// ErrNoPermission is returned where the system lets this user neither read nor create the file.
	ErrNoPermission = failure("no permission for the database", lang.Text{
		"Không có quyền đọc hoặc ghi %s: kiểm tra quyền truy cập hoặc chọn nơi khác.",
		"No permission to read or write %s: check its permissions, or name another place.",
	})
	// ErrNotRunning is returned when no running program serves the database.
	ErrNotRunning = failure("no running program serves the database", lang.Text{
		"Không có chương trình nào đang mở %s: mở bằng “thuky” rồi làm lại.",
		"No running program has %s open: start “thuky” and do it again.",
	})
	// ErrNoSockets is returned where the system has no way from one program to another: Windows 10 before 1803.
	ErrNoSockets = failure("the system has no Unix sockets", lang.Text{
		"Cửa sổ phòng họp không theo được chương trình đang mở %s vì Windows này quá cũ (cần Windows 10 bản 1803 trở lên): " +
			"chiếu cửa sổ chính, F9 ở đó đổi sang màn hình phòng họp.",
		"The hall's window cannot follow the program that has %s open, since this Windows is too old (it takes " +
			"Windows 10 version 1803 or later): project that program's own window, where F9 changes to the room view.",
	})
	// ErrClosed is returned after Close, and after a Reopen that failed.
	ErrClosed = failure("the database is closed", lang.Text{
		"Cơ sở dữ liệu %s đã đóng: mở lại chương trình.",
		"The database %s is closed: start the program again.",
	})
)

// Errors about a record that lies on a cluster of etcd.
var (
	// ErrUnreachable is returned where no server answers, or none that may decide. What was being saved may have been saved.
	ErrUnreachable = failure("the cluster is out of reach", lang.Text{
		"Cụm %s không có quá nửa số máy chủ trả lời: kiểm tra các máy chủ, mạng, và chứng thư nếu cụm cần, rồi làm lại.",
		"No majority of the servers of %s answers: check them, the network, and the certificates if they ask for any, and do it again.",
	})
	// ErrCredentials is returned where the cluster does not let this machine in, or not as far as it wants.
	ErrCredentials = failure("the cluster refuses this machine", lang.Text{
		"Cụm máy chủ %s không cho máy này vào: kiểm tra tên, mật khẩu và chứng thư trong etcd.toml hoặc các biến ETCDCTL_….",
		"The cluster %s does not let this machine in: check name, password and certificates in etcd.toml, or the variables ETCDCTL_….",
	})
	// ErrQuota is returned where the cluster has no room left, by its own quota.
	ErrQuota = failure("the cluster is full", lang.Text{
		"Cụm máy chủ %s đã hết chỗ, chưa ghi được: người quản trị cần thu gọn và tăng hạn mức của etcd; những gì đã ghi vẫn còn.",
		"The cluster %s is full and nothing was written: " +
			"its administrator has to compact it or raise the quota; what was recorded is kept.",
	})
	// ErrAddress is returned for an address, a file or a certificate with which no cluster can be reached.
	ErrAddress = errors.New("not the address of a cluster")
	// ErrDraftTaken is returned for what is made of a draft with which another machine has gone on.
	ErrDraftTaken = failure("another machine has gone on with the draft", lang.Text{
		"Phần đang dở này một máy khác của %s đã làm tiếp, nên không ghi từ đây nữa: xem sổ rồi mới nhập tiếp.",
		"Another machine on %s has gone on with what was half done here, so it was not recorded from here: " +
			"look at the record before you go on.",
	})
)

// Errors about saving. After each of them the change may or may not be on disk: see Store.Reopen.
var (
	// ErrFull is returned when the disk, or the user's share of it, is full.
	ErrFull = failure("the disk is full", lang.Text{
		"Đĩa đã đầy, chưa ghi được vào %s: giải phóng chỗ trống rồi làm lại; những việc đã hiện vẫn được giữ.",
		"The disk is full and nothing was written to %s: make room and do it again; what was shown before is kept.",
	}, ofOutput(lang.Text{
		"Đĩa đã đầy, chưa ghi được vào %s: giải phóng chỗ trống hoặc chọn nơi khác rồi làm lại.",
		"The disk is full and nothing was written to %s: make room or choose another place, and do it again.",
	}))
	// ErrNotSaved is returned when the disk refused a change for another reason, and for everything asked of
	// the store after a failed save until it is reopened.
	ErrNotSaved = failure("the change could not be saved", lang.Text{
		"Chưa ghi được vào %s: kiểm tra đĩa rồi làm lại; những việc đã hiện vẫn được giữ.",
		"Nothing was written to %s: check the disk and do it again; what was shown before is kept.",
	}, ofOutput(lang.Text{
		"Chưa ghi được vào %s: kiểm tra đĩa hoặc chọn nơi khác rồi làm lại.",
		"Nothing was written to %s: check the disk or choose another place, and do it again.",
	}))
)

// Errors about the other files that a command is given.
var (
	// ErrNoFile is returned when a file must exist and does not.
	ErrNoFile = misuse("there is no such file", lang.Text{
		"Không có tệp %s: kiểm tra tên tệp và thư mục.",
		"There is no file %s: check its name and folder.",
	})
	// ErrNotFile is returned where a folder, a pipe or a device stands in the place of a file.
	ErrNotFile = misuse("not a plain file", lang.Text{
		"%s không phải là tệp mà là thư mục, đường ống hoặc thiết bị: chọn một tệp.",
		"%s is no file but a folder, a pipe or a device: name a file.",
	})
	// ErrLongName is returned for a path that is longer than the system lets it be.
	ErrLongName = misuse("the name is too long", lang.Text{
		"Tên %s dài quá mức hệ thống cho phép: chọn tên ngắn hơn.",
		"The name %s is longer than the system allows: choose a shorter one.",
	})
	// ErrNoFolder is returned for a file that cannot be written since there is no folder to hold it.
	ErrNoFolder = misuse("there is no such folder", lang.Text{
		"Không có thư mục %s: lập thư mục ấy hoặc chọn nơi khác.",
		"There is no folder %s: make it, or name another place.",
	})
	// ErrNoDrive is returned for a place on a drive, or on another computer, that is not there.
	ErrNoDrive = misuse("there is no such drive", lang.Text{
		"Không có ổ đĩa %s: cắm hoặc kết nối lại ổ ấy, hoặc chọn nơi khác.",
		"There is no drive %s: connect it, or name another place.",
	})
	// ErrFirstPlace is returned for a second place that is where the database or its backups are already.
	ErrFirstPlace = misuse("the first place is no second one", lang.Text{
		"%s đã giữ cơ sở dữ liệu hoặc bản sao lưu thứ nhất, không phải là nơi thứ hai: chọn nơi khác, như một USB.",
		"%s holds the database or its first backups and is no second place: choose another, such as a stick.",
	})
	// ErrOccupied is returned for a file in whose place something else stands, which is left untouched. The cause
	// tells what.
	ErrOccupied = misuse("something else stands there", lang.Text{
		"%s đã có và không phải là bản cũ của cùng hồ sơ này, được giữ nguyên: chọn tên tệp khác.",
		"%s exists, is no older copy of the same record, and was left as it is: choose another name.",
	})
	// ErrMoved is returned where the database's file was removed, renamed or replaced while it was open.
	ErrMoved = failure("the file of the database is not in its place any more", lang.Text{
		"%s đã bị xóa, đổi tên hoặc thay bằng tệp khác trong khi chương trình đang chạy, không ghi thêm được: " +
			"đưa tệp ấy về chỗ cũ, hoặc thoát rồi lấy bản sao lưu lúc thoát trong thư mục backups bên cạnh.",
		"%s was removed, renamed or replaced while the program was running, and nothing more can be written: " +
			"put it back, or quit and take the backup made on quitting from the folder backups beside it.",
	})
	// ErrAway is returned where the second place for backups is not there: a stick that was pulled out.
	ErrAway = failure("the second place for backups is not there", lang.Text{
		"Không thấy nơi sao lưu thứ hai %s: cắm lại USB, hoặc chọn lại nơi ấy.",
		"The second place for backups %s is not there: put the stick back, or choose a place again.",
	})
	// ErrTaken is returned for new files under names that are in use: what stands there stays.
	ErrTaken = misuse("the name is in use", lang.Text{
		"Đã có %s, không ghi đè lên: đổi tên hoặc chuyển đi, hoặc chọn thư mục khác.",
		"Nothing is written over what is there: rename or move %s, or choose another folder.",
	})
	// ErrNoViewer is returned where the system has no program that shows a folder.
	ErrNoViewer = failure("no program shows folders", lang.Text{
		"Không mở được thư mục %s: mở bằng trình quản lý tệp.",
		"The folder %s could not be shown: open it with the file manager.",
	})
	// ErrNoPlace is returned where the system names no folder for a user's data.
	ErrNoPlace = misuse("there is no folder for data", lang.Text{
		"Không rõ thư mục dữ liệu của người dùng: chỉ rõ tệp bằng --db.",
		"The folder for the user's data is unknown: name a file with --db.",
	})
)

// Errors about what the database holds.
var (
	// ErrDamaged is returned for bytes that are not what was written. The *Error around it names the meeting
	// and the first event that does not hold, where the damage lies in an event.
	ErrDamaged = failure("the record is damaged", lang.Text{
		"%s bị hỏng: dùng bản sao lưu gần nhất trong thư mục backups bên cạnh; " +
			"“thuky verify” cho biết bản nào tốt và ghi riêng phần còn đọc được.",
		"%s is damaged: use the newest backup in the folder backups beside it; " +
			"“thuky verify” tells which one holds, and writes what can be read into a file of its own.",
	}, ofArchive(lang.Text{
		"Tệp lưu trữ %s bị hỏng ở dòng %l: lấy một bản khác của tệp, hoặc ghi lại từ cơ sở dữ liệu bằng “thuky archive”.",
		"The archive %s is damaged in line %l: take another copy of it, or write it again from the database with “thuky archive”.",
	}))
	// ErrNoMeeting is returned for an id that the database does not hold, and for a word that no meeting fits.
	ErrNoMeeting = misuse("no such meeting", lang.Text{
		"Không có hội nghị này trong %s: xem “thuky list”.",
		"There is no such meeting in %s: see “thuky list”.",
	})
	// ErrSeveral is returned for a word that several meetings fit.
	ErrSeveral = errors.New("several such meetings")
	// ErrPartial is returned for what was salvaged of a record and is not the whole of it, while what is there holds.
	ErrPartial = errors.New("a part of a record")
	// ErrDoubted is returned for a record that holds, and has what today's rules would not have allowed.
	ErrDoubted = errors.New("today's rules would not have allowed all of the record")
	// ErrOtherRecord is returned for a record that is not the one that a paper was printed from.
	ErrOtherRecord = errors.New("not the record that the paper was printed from")
	// ErrConflict is returned for events that do not continue the record they are meant for.
	ErrConflict = misuse("the events do not continue the record", lang.Text{
		"Trong %s đã có một bản khác của hội nghị %m, không ghi gì: đưa vào tệp khác bằng --db.",
		"%s holds another record of the meeting %m and nothing was written: name another file with --db.",
	})
	// ErrNotArchive is returned for a file that does not begin as an archive does.
	ErrNotArchive = misuse("not an archive that this program can read", lang.Text{
		"%s không phải là tệp lưu trữ mà chương trình này đọc được: chọn tệp do “thuky archive” ghi.",
		"%s is not an archive that this program can read: name a file that “thuky archive” wrote.",
	})
	// ErrNewerArchive is returned for an archive that a newer program wrote.
	ErrNewerArchive = misuse("the archive was written by a newer version of this program", lang.Text{
		"%s do một phiên bản mới hơn ghi: hãy cập nhật thuky rồi làm lại.",
		"%s was written by a newer version: update thuky and do it again.",
	})
	// ErrNoBeginning is returned for a salvage that lacks its first event: nothing can be built upon what follows.
	ErrNoBeginning = misuse("the salvaged record lacks its first event", lang.Text{
		"%s là phần cứu được của hồ sơ %m và thiếu bản ghi đầu tiên nên không đưa vào được gì: " +
			"lấy bản sao lưu; các bản ghi cứu được vẫn đọc được trong tệp ấy.",
		"%s is salvaged of the record of %m and lacks its first event, so that nothing of it can be taken in: " +
			"take a backup; what was salvaged stays readable in the file.",
	})
	// ErrNotFingerprint is returned for what is not a fingerprint as it is printed.
	ErrNotFingerprint = misuse("not a fingerprint as it is printed", lang.Text{
		"“%t” không phải là mã in trên giấy: viết số bản ghi rồi mười sáu chữ số, như “57 1a2b 3c4d 5e6f 7a8b”.",
		"“%t” is not a code as it is printed: write how many events, then sixteen digits, as “57 1a2b 3c4d 5e6f 7a8b”.",
	})
	// ErrItself is returned for a backup that would be written over its own database.
	ErrItself = misuse("a backup cannot replace its own database", lang.Text{
		"Không thể sao lưu đè lên chính %s: chọn tên tệp khác.",
		"A backup cannot replace its own database %s: choose another name.",
	})
	// ErrOlderCopy is returned for a record of which all is there already, and more.
	ErrOlderCopy = misuse("the database holds all of the record, and more", lang.Text{
		"Trong %s đã có hội nghị %m cùng những việc ghi sau tệp này, không ghi gì: muốn xem bản cũ thì đưa vào tệp khác bằng --db.",
		"%s holds the meeting %m already, and more than this file, so nothing was written: " +
			"to see the older copy name another file with --db.",
	})
	// ErrBadID is returned for an id that ValidID refuses.
	ErrBadID = misuse("not an id of a meeting", lang.Text{
		"Mã hội nghị không hợp lệ trong %s: chỉ dùng chữ thường không dấu, chữ số và dấu gạch nối.",
		"Not a meeting's id in %s: use small letters, digits and hyphens.",
	})
	// ErrTooLarge is returned for what is longer than any honest writer makes it.
	ErrTooLarge = failure("too large", lang.Text{
		"%s quá lớn để đọc: kiểm tra xem có đúng tệp không.",
		"%s is too large to read: check that it is the right file.",
	}, ofArchive(lang.Text{
		"Tệp lưu trữ %s quá lớn từ dòng %l: kiểm tra xem có đúng tệp không.",
		"The archive %s is too large from line %l on: check that it is the right file.",
	}))
)

// Warnings: the store works, and says what it found. See Store.Warnings.
var (
	// ErrMetaLost says that one of the file's two first pages is unreadable. If it was the newer of the two,
	// the last change went with it.
	ErrMetaLost = failure("one of the two head pages of the database is unreadable", lang.Text{
		"Một trong hai trang đầu của %s không đọc được, có thể mất việc ghi cuối cùng: nên sao lưu ngay.",
		"One of the two head pages of %s is unreadable and the last change may be lost: make a backup now.",
	})
	// ErrEventRestored says that an event lost with a head page was found in the file and put back.
	ErrEventRestored = failure("an event lost with a head page was put back", lang.Text{
		"Đã khôi phục một việc ghi bị mất trong %s: nên sao lưu ngay.",
		"An event that was lost in %s was put back: make a backup now.",
	})
	// ErrUnclosed says that an archive is of the first form, which wrote a part of a record as if it were the whole, and
	// did not tie the meeting's id to it.
	ErrUnclosed = failure("an archive of the first form cannot tell whether it is whole", lang.Text{
		"%s do một phiên bản cũ ghi, không kiểm tra được có đủ đến bản ghi cuối và đúng tên hội nghị hay không: " +
			"còn cơ sở dữ liệu thì ghi lại bằng “thuky archive”.",
		"%s was written by an older version, so that its end and the meeting's id cannot be checked: " +
			"if the database is still there write it again with “thuky archive”.",
	})
	// ErrDraftLost says that a draft or a setting is not what was written, and cannot be used.
	ErrDraftLost = failure("a draft or a setting is damaged", lang.Text{
		"Một bản nháp trong %s bị hỏng và không dùng được: nhập lại.",
		"A draft in %s is damaged and cannot be used: enter it again.",
	})
)
