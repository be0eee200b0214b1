package fault

import (
	"errors"

	"thuky/meeting/lang"
)

// Each message states the problem and then the remedy. Error.Sentence replaces
// %s with the location, %m with the meeting's ID, %t with the invalid input and
// %l with the line of an archive. A sentinel made by errors.New has no message:
// the code that returns it adds one.

// Errors about the database as a whole. Each is wrapped in an [*Error] that
// names the file.
var (
	// ErrNoDatabase means that a required database does not exist.
	ErrNoDatabase = newUsageSentinel("there is no database", lang.Text{
		"Không có cơ sở dữ liệu tại %s: lập bằng “thuky”, hoặc kiểm tra đường dẫn sau --db.",
		"There is no database at %s: make it with “thuky”, or check the path after --db.",
	})
	// ErrInUse means that another process has the database open.
	ErrInUse = newSentinel("the database is in use by another program", lang.Text{
		"Cơ sở dữ liệu %s đang được một chương trình khác mở: đóng chương trình đó hoặc chọn tệp khác bằng --db.",
		"The database %s is open in another program: close that one, or name another file with --db.",
	}, messageForOutputFile(lang.Text{
		"%s đang được một chương trình khác mở: đóng chương trình đó hoặc chọn tên tệp khác.",
		"%s is open in another program: close that one, or choose another name.",
	}))
	// ErrNotDatabase means that a path is not a thuky database. The file,
	// folder or device is left unchanged.
	ErrNotDatabase = newUsageSentinel("not a database of this program", lang.Text{
		"%s không phải là cơ sở dữ liệu của chương trình này, tệp được giữ nguyên: chọn tệp khác bằng --db.",
		"%s is not a database of this program and was left as it is: name another file with --db.",
	})
	// ErrNewerSchema means that a newer version of thuky wrote the database. It
	// is left unchanged.
	ErrNewerSchema = newUsageSentinel("the database was written by a newer version of this program", lang.Text{
		"%s do một phiên bản mới hơn tạo ra, tệp được giữ nguyên: hãy dùng phiên bản mới.",
		"%s was written by a newer version of this program and was left as it is: use the newer version.",
	})
	// ErrReadOnly means that a write failed because the file or medium is
	// read-only.
	ErrReadOnly = newSentinel("the database can only be read", lang.Text{
		"%s chỉ đọc được, không ghi được: bỏ thuộc tính chỉ đọc hoặc chép sang nơi khác rồi dùng --db.",
		"%s can only be read: make it writable, or copy it elsewhere and name the copy with --db.",
	}, messageForOutputFile(lang.Text{
		"Không ghi được %s vì nơi ấy chỉ đọc được: chọn nơi khác.",
		"%s lies where nothing can be written: choose another place.",
	}))
	// ErrNoPermission means that the user may not read or create the file.
	ErrNoPermission = newSentinel("no permission for the database", lang.Text{
		"Không có quyền đọc hoặc ghi %s: kiểm tra quyền truy cập hoặc chọn nơi khác.",
		"No permission to read or write %s: check its permissions, or name another place.",
	})
	// ErrNotRunning means that no running program is serving the database.
	ErrNotRunning = newSentinel("no running program serves the database", lang.Text{
		"Không có chương trình nào đang mở %s: mở bằng “thuky” rồi làm lại.",
		"No running program has %s open: start “thuky” and do it again.",
	})
	// ErrNoSockets means that the system lacks Unix sockets, as Windows 10 does
	// before version 1803.
	ErrNoSockets = newSentinel("the system has no Unix sockets", lang.Text{
		"Cửa sổ phòng họp không theo được chương trình đang mở %s vì Windows này quá cũ (cần Windows 10 bản 1803 trở lên): " +
			"chiếu cửa sổ chính, F9 ở đó đổi sang màn hình phòng họp.",
		"The hall's window cannot follow the program that has %s open, since this Windows is too old (it takes " +
			"Windows 10 version 1803 or later): project that program's own window, where F9 changes to the room view.",
	})
	// ErrClosed means that the store was used after Close, or after a failed
	// Reopen.
	ErrClosed = newSentinel("the database is closed", lang.Text{
		"Cơ sở dữ liệu %s đã đóng: mở lại chương trình.",
		"The database %s is closed: start the program again.",
	})
)

// Errors about a record that is stored in an etcd cluster.
var (
	// ErrUnreachable means that no majority of the servers responds. A change
	// that was being saved may still have been saved.
	ErrUnreachable = newSentinel("the cluster is out of reach", lang.Text{
		"Cụm %s không có quá nửa số máy chủ trả lời: kiểm tra các máy chủ, mạng, và chứng thư nếu cụm cần, rồi làm lại.",
		"No majority of the servers of %s answers: check them, the network, and the certificates if they ask for any, and do it again.",
	})
	// ErrCredentials means that the cluster rejected this computer's
	// credentials, or denied it the access that it needs.
	ErrCredentials = newSentinel("the cluster refuses this machine", lang.Text{
		"Cụm máy chủ %s không cho máy này vào: kiểm tra tên, mật khẩu và chứng thư trong etcd.toml hoặc các biến ETCDCTL_….",
		"The cluster %s does not let this machine in: check name, password and certificates in etcd.toml, or the variables ETCDCTL_….",
	})
	// ErrQuota means that the cluster has reached its storage quota.
	ErrQuota = newSentinel("the cluster is full", lang.Text{
		"Cụm máy chủ %s đã hết chỗ, chưa ghi được: người quản trị cần thu gọn và tăng hạn mức của etcd; những gì đã ghi vẫn còn.",
		"The cluster %s is full and nothing was written: " +
			"its administrator has to compact it or raise the quota; what was recorded is kept.",
	})
	// ErrAddress means that an address, configuration file or certificate
	// cannot be used to reach a cluster.
	ErrAddress = errors.New("not the address of a cluster")
	// ErrDraftTaken means that a change was rejected because another computer
	// has taken over the unfinished input, such as a half-entered ballot paper,
	// from which the change was made.
	ErrDraftTaken = newSentinel("another machine has gone on with the draft", lang.Text{
		"Phần đang dở này một máy khác của %s đã làm tiếp, nên không ghi từ đây nữa: xem sổ rồi mới nhập tiếp.",
		"Another machine on %s has gone on with what was half done here, so it was not recorded from here: " +
			"look at the record before you go on.",
	})
)

// Errors about saving. After one of these, the change may or may not be on
// disk. See Store.Reopen.
var (
	// ErrFull means that the disk is full, or the user's disk quota is used up.
	ErrFull = newSentinel("the disk is full", lang.Text{
		"Đĩa đã đầy, chưa ghi được vào %s: giải phóng chỗ trống rồi làm lại; những việc đã hiện vẫn được giữ.",
		"The disk is full and nothing was written to %s: make room and do it again; what was shown before is kept.",
	}, messageForOutputFile(lang.Text{
		"Đĩa đã đầy, chưa ghi được vào %s: giải phóng chỗ trống hoặc chọn nơi khác rồi làm lại.",
		"The disk is full and nothing was written to %s: make room or choose another place, and do it again.",
	}))
	// ErrNotSaved means that a change could not be written for any other
	// reason. After a failed save, the store returns it from every call until
	// it is reopened.
	ErrNotSaved = newSentinel("the change could not be saved", lang.Text{
		"Chưa ghi được vào %s: kiểm tra đĩa rồi làm lại; những việc đã hiện vẫn được giữ.",
		"Nothing was written to %s: check the disk and do it again; what was shown before is kept.",
	}, messageForOutputFile(lang.Text{
		"Chưa ghi được vào %s: kiểm tra đĩa hoặc chọn nơi khác rồi làm lại.",
		"Nothing was written to %s: check the disk or choose another place, and do it again.",
	}))
)

// Errors about files other than the database.
var (
	// ErrNoFile means that a required file does not exist.
	ErrNoFile = newUsageSentinel("there is no such file", lang.Text{
		"Không có tệp %s: kiểm tra tên tệp và thư mục.",
		"There is no file %s: check its name and folder.",
	})
	// ErrNotFile means that a path is a folder, pipe or device instead of a
	// regular file.
	ErrNotFile = newUsageSentinel("not a plain file", lang.Text{
		"%s không phải là tệp mà là thư mục, đường ống hoặc thiết bị: chọn một tệp.",
		"%s is no file but a folder, a pipe or a device: name a file.",
	})
	// ErrLongName means that a path exceeds the system's length limit.
	ErrLongName = newUsageSentinel("the name is too long", lang.Text{
		"Tên %s dài quá mức hệ thống cho phép: chọn tên ngắn hơn.",
		"The name %s is longer than the system allows: choose a shorter one.",
	})
	// ErrNoFolder means that a file cannot be written because its folder does
	// not exist.
	ErrNoFolder = newUsageSentinel("there is no such folder", lang.Text{
		"Không có thư mục %s: lập thư mục ấy hoặc chọn nơi khác.",
		"There is no folder %s: make it, or name another place.",
	})
	// ErrNoDrive means that a path is on a drive or network computer that is
	// not available.
	ErrNoDrive = newUsageSentinel("there is no such drive", lang.Text{
		"Không có ổ đĩa %s: cắm hoặc kết nối lại ổ ấy, hoặc chọn nơi khác.",
		"There is no drive %s: connect it, or name another place.",
	})
	// ErrFirstPlace means that the proposed second backup location already
	// holds the database or its primary backups.
	ErrFirstPlace = newUsageSentinel("the first place is no second one", lang.Text{
		"%s đã giữ cơ sở dữ liệu hoặc bản sao lưu thứ nhất, không phải là nơi thứ hai: chọn nơi khác, như một USB.",
		"%s holds the database or its first backups and is no second place: choose another, such as a stick.",
	})
	// ErrOccupied means that an output path already holds a file or folder that
	// must not be replaced. It is left unchanged, and the error's Cause
	// describes it.
	ErrOccupied = newUsageSentinel("something else stands there", lang.Text{
		"%s đã có và không phải là bản cũ của cùng hồ sơ này, được giữ nguyên: chọn tên tệp khác.",
		"%s exists, is no older copy of the same record, and was left as it is: choose another name.",
	})
	// ErrMoved means that the database file was removed, renamed or replaced
	// while it was open.
	ErrMoved = newSentinel("the file of the database is not in its place any more", lang.Text{
		"%s đã bị xóa, đổi tên hoặc thay bằng tệp khác trong khi chương trình đang chạy, không ghi thêm được: " +
			"đưa tệp ấy về chỗ cũ, hoặc thoát rồi lấy bản sao lưu lúc thoát trong thư mục backups bên cạnh.",
		"%s was removed, renamed or replaced while the program was running, and nothing more can be written: " +
			"put it back, or quit and take the backup made on quitting from the folder backups beside it.",
	})
	// ErrAway means that the second backup location is unavailable, for example
	// because a USB drive was removed.
	ErrAway = newSentinel("the second place for backups is not there", lang.Text{
		"Không thấy nơi sao lưu thứ hai %s: cắm lại USB, hoặc chọn lại nơi ấy.",
		"The second place for backups %s is not there: put the stick back, or choose a place again.",
	})
	// ErrTaken means that new files were not written because their names are in
	// use. The existing files are left unchanged.
	ErrTaken = newUsageSentinel("the name is in use", lang.Text{
		"Đã có %s, không ghi đè lên: đổi tên hoặc chuyển đi, hoặc chọn thư mục khác.",
		"Nothing is written over what is there: rename or move %s, or choose another folder.",
	})
	// ErrNoViewer means that the system has no file manager to show a folder.
	ErrNoViewer = newSentinel("no program shows folders", lang.Text{
		"Không mở được thư mục %s: mở bằng trình quản lý tệp.",
		"The folder %s could not be shown: open it with the file manager.",
	})
	// ErrNoPlace means that the system does not define a folder for the user's
	// data.
	ErrNoPlace = newUsageSentinel("there is no folder for data", lang.Text{
		"Không rõ thư mục dữ liệu của người dùng: chỉ rõ tệp bằng --db.",
		"The folder for the user's data is unknown: name a file with --db.",
	})
)

// Errors about the contents of a database or archive.
var (
	// ErrDamaged means that stored data differs from the data that was written.
	// If the damage is in an event, the enclosing [*Error] names the meeting
	// and the first invalid event.
	ErrDamaged = newSentinel("the record is damaged", lang.Text{
		"%s bị hỏng: dùng bản sao lưu gần nhất trong thư mục backups bên cạnh; " +
			"“thuky verify” cho biết bản nào tốt và ghi riêng phần còn đọc được.",
		"%s is damaged: use the newest backup in the folder backups beside it; " +
			"“thuky verify” tells which one holds, and writes what can be read into a file of its own.",
	}, messageForArchive(lang.Text{
		"Tệp lưu trữ %s bị hỏng ở dòng %l: lấy một bản khác của tệp, hoặc ghi lại từ cơ sở dữ liệu bằng “thuky archive”.",
		"The archive %s is damaged in line %l: take another copy of it, or write it again from the database with “thuky archive”.",
	}))
	// ErrNoMeeting means that no meeting in the database matches an ID or a
	// search word.
	ErrNoMeeting = newUsageSentinel("no such meeting", lang.Text{
		"Không có hội nghị này trong %s: xem “thuky list”.",
		"There is no such meeting in %s: see “thuky list”.",
	})
	// ErrSeveral means that more than one meeting matches a search word.
	ErrSeveral = errors.New("several such meetings")
	// ErrPartial means that a meeting record recovered from a damaged database
	// lacks some events. The remaining events are valid.
	ErrPartial = errors.New("a part of a record")
	// ErrDoubted means that a meeting record is intact, but has events that
	// this version of the program would refuse to record.
	ErrDoubted = errors.New("today's rules would not have allowed all of the record")
	// ErrOtherRecord means that a record is not the one that a document was
	// printed from.
	ErrOtherRecord = errors.New("not the record that the paper was printed from")
	// ErrConflict means that new events do not continue the stored record of
	// their meeting.
	ErrConflict = newUsageSentinel("the events do not continue the record", lang.Text{
		"Trong %s đã có một bản khác của hội nghị %m, không ghi gì: đưa vào tệp khác bằng --db.",
		"%s holds another record of the meeting %m and nothing was written: name another file with --db.",
	})
	// ErrNotArchive means that a file does not start like an archive.
	ErrNotArchive = newUsageSentinel("not an archive that this program can read", lang.Text{
		"%s không phải là tệp lưu trữ mà chương trình này đọc được: chọn tệp do “thuky archive” ghi.",
		"%s is not an archive that this program can read: name a file that “thuky archive” wrote.",
	})
	// ErrNewerArchive means that a newer version of thuky wrote the archive.
	ErrNewerArchive = newUsageSentinel("the archive was written by a newer version of this program", lang.Text{
		"%s do một phiên bản mới hơn ghi: hãy cập nhật thuky rồi làm lại.",
		"%s was written by a newer version: update thuky and do it again.",
	})
	// ErrNoBeginning means that a meeting record recovered from a damaged
	// database lacks its first event, so the later events cannot be replayed.
	ErrNoBeginning = newUsageSentinel("the salvaged record lacks its first event", lang.Text{
		"%s là phần cứu được của hồ sơ %m và thiếu bản ghi đầu tiên nên không đưa vào được gì: " +
			"lấy bản sao lưu; các bản ghi cứu được vẫn đọc được trong tệp ấy.",
		"%s is salvaged of the record of %m and lacks its first event, so that nothing of it can be taken in: " +
			"take a backup; what was salvaged stays readable in the file.",
	})
	// ErrNotFingerprint means that the input does not look like a fingerprint,
	// the code printed on a document to identify its meeting record.
	ErrNotFingerprint = newUsageSentinel("not a fingerprint as it is printed", lang.Text{
		"“%t” không phải là mã in trên giấy: viết số bản ghi rồi mười sáu chữ số, như “57 1a2b 3c4d 5e6f 7a8b”.",
		"“%t” is not a code as it is printed: write how many events, then sixteen digits, as “57 1a2b 3c4d 5e6f 7a8b”.",
	})
	// ErrItself means that a backup would overwrite its own database.
	ErrItself = newUsageSentinel("a backup cannot replace its own database", lang.Text{
		"Không thể sao lưu đè lên chính %s: chọn tên tệp khác.",
		"A backup cannot replace its own database %s: choose another name.",
	})
	// ErrOlderCopy means that the database already has every event of an
	// imported record, and later ones too.
	ErrOlderCopy = newUsageSentinel("the database holds all of the record, and more", lang.Text{
		"Trong %s đã có hội nghị %m cùng những việc ghi sau tệp này, không ghi gì: muốn xem bản cũ thì đưa vào tệp khác bằng --db.",
		"%s holds the meeting %m already, and more than this file, so nothing was written: " +
			"to see the older copy name another file with --db.",
	})
	// ErrBadID means that a meeting ID is malformed. See ValidID.
	ErrBadID = newUsageSentinel("not an id of a meeting", lang.Text{
		"Mã hội nghị không hợp lệ trong %s: chỉ dùng chữ thường không dấu, chữ số và dấu gạch nối.",
		"Not a meeting's id in %s: use small letters, digits and hyphens.",
	})
	// ErrTooLarge means that the input is larger than anything that thuky
	// writes.
	ErrTooLarge = newSentinel("too large", lang.Text{
		"%s quá lớn để đọc: kiểm tra xem có đúng tệp không.",
		"%s is too large to read: check that it is the right file.",
	}, messageForArchive(lang.Text{
		"Tệp lưu trữ %s quá lớn từ dòng %l: kiểm tra xem có đúng tệp không.",
		"The archive %s is too large from line %l on: check that it is the right file.",
	}))
)

// Errors about a report that is to be included in the minutes. Package textfile
// sets the limits that the messages state.
var (
	// ErrReportFormat means that a file is of a type that cannot be included.
	ErrReportFormat = newUsageSentinel("not a .docx, .md or .txt file", lang.Text{
		"%s không phải là tệp .docx, .md hay .txt: mở bằng Word rồi lưu thành .docx.",
		"%s is not a .docx, .md or .txt file: open it in Word and save it as .docx.",
	})
	// ErrReportPDF means that a report is a PDF.
	ErrReportPDF = newUsageSentinel("the report is a PDF", lang.Text{
		"%s là tệp PDF, không chèn được: xin tệp Word, hoặc chép phần chữ rồi dán vào.",
		"%s is a PDF, which cannot be included: ask for the Word file, or copy the text and paste it.",
	})
	// ErrReportLocked means that a report is encrypted.
	ErrReportLocked = newUsageSentinel("the report has a password", lang.Text{
		"%s có mật khẩu: mở bằng Word, bỏ mật khẩu rồi lưu lại.",
		"%s has a password: open it in Word, remove the password and save it.",
	})
	// ErrReportDamaged means that a report cannot be read or parsed.
	ErrReportDamaged = newUsageSentinel("the report is damaged", lang.Text{
		"%s bị hỏng hoặc không đọc được: mở bằng Word rồi lưu lại, hoặc xin bản khác.",
		"%s is damaged or cannot be read: open it in Word and save it again, or ask for another copy.",
	})
	// ErrReportEncoding means that the encoding of a text file is unclear.
	ErrReportEncoding = newUsageSentinel("the encoding of the report is unknown", lang.Text{
		"Không nhận ra bảng mã của %s: mở tệp rồi lưu lại theo UTF-8.",
		"The encoding of %s is not recognised: open the file and save it as UTF-8.",
	})
	// ErrReportEmpty means that a report has no text.
	ErrReportEmpty = newUsageSentinel("the report has no text", lang.Text{
		"%s không có chữ nào để chèn, còn hình ảnh thì không chèn được: chọn tệp khác.",
		"%s has no text to include, and pictures cannot be included: choose another file.",
	})
	// ErrReportLarge means that a report's file is too large.
	ErrReportLarge = newUsageSentinel("the report's file is too large", lang.Text{
		"%s quá lớn (tối đa 64 MiB với tệp Word, 4 MiB với tệp chữ): bỏ bớt hình ảnh hoặc chia thành nhiều tệp.",
		"%s is too large (the limit is 64 MiB for Word and 4 MiB for text): remove its pictures or split it.",
	})
	// ErrReportUnpacked means that a report's structure is too large to parse.
	ErrReportUnpacked = newUsageSentinel("the report unpacks to too much", lang.Text{
		"%s quá phức tạp hoặc giải nén ra hơn 32 MiB: chép phần cần dùng sang tệp mới.",
		"%s is too complex, or unpacks to more than 32 MiB: copy the part that you need to a new file.",
	})
	// ErrReportLong means that a report has too much text.
	ErrReportLong = newUsageSentinel("the report is too long", lang.Text{
		"%s dài hơn 50.000 từ hoặc 500.000 ký tự: chia thành nhiều tệp.",
		"%s has more than 50,000 words or 500,000 characters: split it into several files.",
	})
)

// Warnings about problems that the store found but can work with. See
// Store.Warnings.
var (
	// ErrMetaLost warns that one of the database's two meta pages is
	// unreadable. If it was the newer page, the last change is lost.
	ErrMetaLost = newSentinel("one of the two head pages of the database is unreadable", lang.Text{
		"Một trong hai trang đầu của %s không đọc được, có thể mất việc ghi cuối cùng: nên sao lưu ngay.",
		"One of the two head pages of %s is unreadable and the last change may be lost: make a backup now.",
	})
	// ErrEventRestored warns that damage to one of bbolt's meta pages lost an
	// event, which was then found elsewhere in the file and restored.
	ErrEventRestored = newSentinel("an event lost with a head page was put back", lang.Text{
		"Đã khôi phục một việc ghi bị mất trong %s: nên sao lưu ngay.",
		"An event that was lost in %s was put back: make a backup now.",
	})
	// ErrUnclosed warns that an archive has the first version of the format.
	// That version cannot show whether the record is complete, or that it
	// belongs to the meeting's ID.
	ErrUnclosed = newSentinel("an archive of the first form cannot tell whether it is whole", lang.Text{
		"%s do một phiên bản cũ ghi, không kiểm tra được có đủ đến bản ghi cuối và đúng tên hội nghị hay không: " +
			"còn cơ sở dữ liệu thì ghi lại bằng “thuky archive”.",
		"%s was written by an older version, so that its end and the meeting's id cannot be checked: " +
			"if the database is still there write it again with “thuky archive”.",
	})
	// ErrDraftLost warns that a saved draft or setting is damaged and cannot be
	// used.
	ErrDraftLost = newSentinel("a draft or a setting is damaged", lang.Text{
		"Một bản nháp trong %s bị hỏng và không dùng được: nhập lại.",
		"A draft in %s is damaged and cannot be used: enter it again.",
	})
)
