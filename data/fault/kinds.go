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
		"Không có cơ sở dữ liệu tại %s. Hãy chạy “thuky” để tạo, hoặc kiểm tra đường dẫn sau --db.",
		"There is no database at %s. Run “thuky” to create one, or check the path in --db.",
	})
	// ErrInUse means that another process has the database open.
	ErrInUse = newSentinel("the database is in use by another program", lang.Text{
		"Cơ sở dữ liệu %s đang được một phần mềm khác mở. " +
			"Hãy đóng phần mềm đó hoặc chọn tệp khác bằng --db.",
		"The database %s is open in another program. Close that program, or choose another file with --db.",
	}, messageForOutputFile(lang.Text{
		"%s đang được một phần mềm khác mở. Hãy đóng phần mềm đó hoặc chọn tên tệp khác.",
		"%s is open in another program. Close that program, or choose another file name.",
	}))
	// ErrNotDatabase means that a path is not a thuky database. The file,
	// folder or device is left unchanged.
	ErrNotDatabase = newUsageSentinel("not a database of this program", lang.Text{
		"%s không phải là cơ sở dữ liệu của thuky nên được giữ nguyên. Hãy chọn tệp khác bằng --db.",
		"%s is not a thuky database and was left unchanged. Choose another file with --db.",
	})
	// ErrNewerSchema means that a newer version of thuky wrote the database. It
	// is left unchanged.
	ErrNewerSchema = newUsageSentinel("the database was written by a newer version of this program", lang.Text{
		"%s do phiên bản thuky mới hơn tạo ra nên được giữ nguyên. Hãy cập nhật thuky.",
		"%s was written by a newer version of thuky and was left unchanged. Update thuky to open it.",
	})
	// ErrReadOnly means that a write failed because the file or medium is
	// read-only.
	ErrReadOnly = newSentinel("the database can only be read", lang.Text{
		"%s chỉ cho phép đọc. Hãy bỏ thuộc tính chỉ đọc, hoặc chép sang nơi khác rồi mở bằng --db.",
		"%s is read-only. Make it writable, or copy it elsewhere and open the copy with --db.",
	}, messageForOutputFile(lang.Text{
		"Không ghi được %s vì thư mục chỉ cho phép đọc. Hãy chọn nơi khác.",
		"Cannot write %s because the location is read-only. Choose another location.",
	}))
	// ErrNoPermission means that the user may not read or create the file.
	ErrNoPermission = newSentinel("no permission for the database", lang.Text{
		"Không có quyền đọc hoặc ghi %s. Hãy kiểm tra quyền truy cập hoặc chọn nơi khác.",
		"You do not have permission to read or write %s. Check its permissions or choose another location.",
	})
	// ErrNotRunning means that no running program is serving the database.
	ErrNotRunning = newSentinel("no running program serves the database", lang.Text{
		"Không có cửa sổ thuky nào đang mở %s. Hãy chạy “thuky” rồi thử lại.",
		"Thuky is not running with %s open. Start “thuky”, then try again.",
	})
	// ErrNoSockets means that the system lacks Unix sockets, as Windows 10 does
	// before version 1803.
	ErrNoSockets = newSentinel("the system has no Unix sockets", lang.Text{
		"Không mở được màn hình phòng họp trong cửa sổ riêng cho %s vì cần Windows 10 bản 1803 trở lên. " +
			"Hãy chiếu cửa sổ chính và nhấn F9 để chuyển sang màn hình phòng họp.",
		"A separate room view for %s needs Windows 10 version 1803 or later. " +
			"Project the main window instead, and press F9 for the room view.",
	})
	// ErrClosed means that the store was used after Close, or after a failed
	// Reopen.
	ErrClosed = newSentinel("the database is closed", lang.Text{
		"Cơ sở dữ liệu %s đã đóng. Hãy mở lại phần mềm.", "The database %s is closed. Restart thuky.",
	})
)

// Errors about a record that is stored in an etcd cluster.
var (
	// ErrUnreachable means that no majority of the servers responds. A change
	// that was being saved may still have been saved.
	ErrUnreachable = newSentinel("the cluster is out of reach", lang.Text{
		"Không kết nối được với quá nửa số máy chủ của cụm %s. " +
			"Hãy kiểm tra máy chủ, mạng và chứng thư số (nếu có) rồi thử lại.",
		"Cannot reach a majority of the servers of %s. " +
			"Check the servers, the network and any certificates, then try again.",
	})
	// ErrCredentials means that the cluster rejected this computer's
	// credentials, or denied it the access that it needs.
	ErrCredentials = newSentinel("the cluster refuses this machine", lang.Text{
		"Cụm máy chủ %s từ chối máy này. " +
			"Hãy kiểm tra tên đăng nhập, mật khẩu và chứng thư số trong etcd.toml hoặc các biến ETCDCTL_….",
		"The cluster %s denied access to this computer. " +
			"Check the user name, password and certificates in etcd.toml or the ETCDCTL_… variables.",
	})
	// ErrQuota means that the cluster has reached its storage quota.
	ErrQuota = newSentinel("the cluster is full", lang.Text{
		"Cụm máy chủ %s đã đầy nên chưa lưu được thay đổi này; nội dung đã ghi trước đó vẫn còn. " +
			"Hãy đề nghị người quản trị thu gọn etcd hoặc tăng hạn mức.",
		"The cluster %s is full, so this change was not saved; earlier changes are safe. " +
			"Ask its administrator to compact it or raise its quota.",
	})
	// ErrAddress means that an address, configuration file or certificate
	// cannot be used to reach a cluster.
	ErrAddress = errors.New("not the address of a cluster")
	// ErrDraftTaken means that a change was rejected because another computer
	// has taken over the unfinished input, such as a half-entered ballot paper,
	// from which the change was made.
	ErrDraftTaken = newSentinel("another machine has gone on with the draft", lang.Text{
		"Một máy khác trong cụm %s đã nhập tiếp phần này nên nội dung ở máy này không được ghi. " +
			"Hãy xem lại hồ sơ trước khi nhập tiếp.",
		"Another computer on %s has continued this entry, so your version was not recorded. " +
			"Check the meeting record before you continue.",
	})
)

// Errors about saving. After one of these, the change may or may not be on
// disk. See Store.Reopen.
var (
	// ErrFull means that the disk is full, or the user's disk quota is used up.
	ErrFull = newSentinel("the disk is full", lang.Text{
		"Đĩa đã đầy, chưa ghi được vào %s; nội dung đã ghi trước đó vẫn còn. " +
			"Hãy giải phóng dung lượng rồi thử lại.",
		"The disk is full, so nothing was written to %s; earlier changes are safe. " +
			"Free some space, then try again.",
	}, messageForOutputFile(lang.Text{
		"Đĩa đã đầy, chưa ghi được vào %s. Hãy giải phóng dung lượng hoặc chọn nơi khác rồi thử lại.",
		"The disk is full, so nothing was written to %s. " +
			"Free some space or choose another location, then try again.",
	}))
	// ErrNotSaved means that a change could not be written for any other
	// reason. After a failed save, the store returns it from every call until
	// it is reopened.
	ErrNotSaved = newSentinel("the change could not be saved", lang.Text{
		"Chưa ghi được vào %s; nội dung đã ghi trước đó vẫn còn. Hãy kiểm tra đĩa rồi thử lại.",
		"Nothing was written to %s; earlier changes are safe. Check the disk, then try again.",
	}, messageForOutputFile(lang.Text{
		"Chưa ghi được vào %s. Hãy kiểm tra đĩa hoặc chọn nơi khác rồi thử lại.",
		"Nothing was written to %s. Check the disk or choose another location, then try again.",
	}))
)

// Errors about files other than the database.
var (
	// ErrNoFile means that a required file does not exist.
	ErrNoFile = newUsageSentinel("there is no such file", lang.Text{
		"Không có tệp %s. Hãy kiểm tra tên tệp và thư mục.", "The file %s does not exist. Check its name and folder.",
	})
	// ErrNotFile means that a path is a folder, pipe or device instead of a
	// regular file.
	ErrNotFile = newUsageSentinel("not a plain file", lang.Text{
		"%s là thư mục hoặc thiết bị, không phải tệp thông thường. Hãy chọn một tệp.",
		"%s is a folder, pipe or device, not a file. Choose a file.",
	})
	// ErrUnavailable means that a file may be sound, but another program holds it or
	// it is only online.
	ErrUnavailable = newSentinel("the file is held by another program, or only online", lang.Text{
		"%s đang mở trong phần mềm khác hoặc chưa được tải về máy này. Hãy đóng hoặc tải tệp về rồi thử lại.",
		"%s is open in another program, or is only online. Close it or download it, then try again.",
	})
	// ErrLongName means that a path exceeds the system's length limit.
	ErrLongName = newUsageSentinel("the name is too long", lang.Text{
		"Tên %s dài quá mức hệ thống cho phép. Hãy chọn tên ngắn hơn.",
		"The name %s is too long for this system. Choose a shorter one.",
	})
	// ErrNoFolder means that a file cannot be written because its folder does
	// not exist.
	ErrNoFolder = newUsageSentinel("there is no such folder", lang.Text{
		"Không có thư mục %s. Hãy tạo thư mục đó hoặc chọn nơi khác.",
		"The folder %s does not exist. Create it or choose another location.",
	})
	// ErrNoDrive means that a path is on a drive or network computer that is
	// not available.
	ErrNoDrive = newUsageSentinel("there is no such drive", lang.Text{
		"Không có ổ đĩa %s. Hãy cắm hoặc kết nối lại ổ đó, hoặc chọn nơi khác.",
		"The drive %s is not available. Connect it or choose another location.",
	})
	// ErrFirstPlace means that the proposed second backup location already
	// holds the database or its primary backups.
	ErrFirstPlace = newUsageSentinel("the first place is no second one", lang.Text{
		"%s đang chứa cơ sở dữ liệu hoặc các bản sao lưu chính nên không dùng làm nơi sao lưu thứ hai được. " +
			"Hãy chọn nơi khác, ví dụ USB.",
		"%s already contains the database or its main backups. Choose another location, such as a USB stick.",
	})
	// ErrOccupied means that an output path already holds a file or folder that
	// must not be replaced. It is left unchanged, and the error's Cause
	// describes it.
	ErrOccupied = newUsageSentinel("something else stands there", lang.Text{
		"%s đã có sẵn và không phải là bản cũ của hồ sơ này nên được giữ nguyên. Hãy chọn tên tệp khác.",
		"%s already exists and is not an older copy of this record, so it was left unchanged. " +
			"Choose another name.",
	})
	// ErrMoved means that the database file was removed, renamed or replaced
	// while it was open.
	ErrMoved = newSentinel("the file of the database is not in its place any more", lang.Text{
		"%s đã bị xóa, đổi tên hoặc thay thế trong lúc phần mềm đang chạy nên không ghi thêm được. " +
			"Hãy đưa tệp về chỗ cũ, hoặc thoát phần mềm rồi dùng bản sao lưu mới nhất trong thư " +
			"mục backups bên cạnh.",
		"%s was removed, renamed or replaced while thuky was running, so nothing more can be saved. " +
			"Put it back, or quit and use the newest backup in the backups folder next to it.",
	})
	// ErrAway means that the second backup location is unavailable, for example
	// because a USB drive was removed.
	ErrAway = newSentinel("the second place for backups is not there", lang.Text{
		"Không tìm thấy nơi sao lưu thứ hai %s. Hãy cắm lại USB hoặc chọn lại nơi sao lưu.",
		"The second backup location %s is not available. Reconnect the USB stick, or choose a location again.",
	})
	// ErrTaken means that new files were not written because their names are in
	// use. The existing files are left unchanged.
	ErrTaken = newUsageSentinel("the name is in use", lang.Text{
		"Đã có %s nên phần mềm không ghi đè. Hãy đổi tên, chuyển đi nơi khác hoặc chọn thư mục khác.",
		"Existing files are not overwritten. Rename or move %s, or choose another folder.",
	})
	// ErrNoViewer means that the system has no file manager to show a folder.
	ErrNoViewer = newSentinel("no program shows folders", lang.Text{
		"Không mở được thư mục %s. Hãy mở bằng trình quản lý tệp.",
		"Cannot open the folder %s. Open it in your file manager.",
	})
	// ErrNoPlace means that the system does not define a folder for the user's
	// data.
	ErrNoPlace = newUsageSentinel("there is no folder for data", lang.Text{
		"Không xác định được thư mục dữ liệu của người dùng. Hãy chọn tệp cơ sở dữ liệu bằng --db.",
		"Cannot find your data folder. Choose a database file with --db.",
	})
)

// Errors about the contents of a database or archive.
var (
	// ErrDamaged means that stored data differs from the data that was written.
	// If the damage is in an event, the enclosing [*Error] names the meeting
	// and the first invalid event.
	ErrDamaged = newSentinel("the record is damaged", lang.Text{
		"%s bị hỏng. Hãy chạy “thuky verify” để tìm bản sao lưu tốt gần nhất trong thư mục " +
			"backups và khôi phục phần còn đọc được.",
		"%s is damaged. Run “thuky verify” to find the newest good copy in the backups folder " +
			"and recover what is still readable.",
	}, messageForArchive(lang.Text{
		"Tệp lưu trữ %s bị hỏng ở dòng %l. " +
			"Hãy dùng bản khác, hoặc tạo lại từ cơ sở dữ liệu bằng “thuky archive”.",
		"The archive %s is damaged at line %l. Use another copy, or create it again with “thuky archive”.",
	}))
	// ErrNoMeeting means that no meeting in the database matches an ID or a
	// search word.
	ErrNoMeeting = newUsageSentinel("no such meeting", lang.Text{
		"Không có hội nghị này trong %s. Hãy chạy “thuky list” để xem danh sách.",
		"There is no such meeting in %s. Run “thuky list” to see the meetings.",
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
		"Trong %s đã có một bản khác của hội nghị %m nên phần mềm không ghi gì. " +
			"Hãy chọn cơ sở dữ liệu khác bằng --db.",
		"%s has a different record of meeting %m, so nothing was written. Choose another database with --db.",
	})
	// ErrNotArchive means that a file does not start like an archive.
	ErrNotArchive = newUsageSentinel("not an archive that this program can read", lang.Text{
		"%s không phải là tệp lưu trữ của thuky. Hãy chọn tệp do “thuky archive” tạo ra.",
		"%s is not a thuky archive. Choose a file that “thuky archive” created.",
	})
	// ErrNewerArchive means that a newer version of thuky wrote the archive.
	ErrNewerArchive = newUsageSentinel("the archive was written by a newer version of this program", lang.Text{
		"%s do phiên bản thuky mới hơn tạo ra. Hãy cập nhật thuky rồi thử lại.",
		"%s was written by a newer version of thuky. Update thuky, then try again.",
	})
	// ErrNoBeginning means that a meeting record recovered from a damaged
	// database lacks its first event, so the later events cannot be replayed.
	ErrNoBeginning = newUsageSentinel("the salvaged record lacks its first event", lang.Text{
		"Tệp khôi phục %s thiếu bản ghi đầu tiên của hồ sơ %m nên không đưa vào được, nhưng vẫn mở đọc được. " +
			"Hãy dùng một bản sao lưu.",
		"The recovered file %s lacks the first event of meeting %m, so it can be read but not imported. " +
			"Use a backup instead.",
	})
	// ErrNotFingerprint means that the input does not look like a fingerprint,
	// the code printed on a document to identify its meeting record.
	ErrNotFingerprint = newUsageSentinel("not a fingerprint as it is printed", lang.Text{
		"“%t” không phải là mã hồ sơ hợp lệ. " +
			"Hãy nhập số bản ghi rồi 16 ký tự của mã, ví dụ “57 1a2b 3c4d 5e6f 7a8b”.",
		"“%t” is not a valid fingerprint. " +
			"Enter the number of events and then the 16 characters, as in “57 1a2b 3c4d 5e6f 7a8b”.",
	})
	// ErrItself means that a backup would overwrite its own database.
	ErrItself = newUsageSentinel("a backup cannot replace its own database", lang.Text{
		"Không thể sao lưu đè lên chính cơ sở dữ liệu %s. Hãy chọn tên tệp khác.",
		"A backup cannot replace the database %s itself. Choose another name.",
	})
	// ErrOlderCopy means that the database already has every event of an
	// imported record, and later ones too.
	ErrOlderCopy = newUsageSentinel("the database holds all of the record, and more", lang.Text{
		"Trong %s đã có bản mới hơn của hội nghị %m nên phần mềm không ghi gì. " +
			"Để xem bản cũ, hãy đưa vào cơ sở dữ liệu khác bằng --db.",
		"%s already has a newer record of meeting %m, so nothing was written. " +
			"To see the older copy, import it into another database with --db.",
	})
	// ErrBadID means that a meeting ID is malformed. See ValidID.
	ErrBadID = newUsageSentinel("not an id of a meeting", lang.Text{
		"Mã hội nghị trong %s không hợp lệ. Mã chỉ được gồm chữ thường không dấu, chữ số và dấu gạch nối.",
		"The meeting ID in %s is invalid. Use only lower-case letters, digits and hyphens.",
	})
	// ErrTooLarge means that the input is larger than anything that thuky
	// writes.
	ErrTooLarge = newSentinel("too large", lang.Text{
		"%s quá lớn, không đọc được. Hãy kiểm tra xem có đúng tệp không.",
		"%s is too large to read. Check that it is the right file.",
	}, messageForArchive(lang.Text{
		"Tệp lưu trữ %s vượt giới hạn dung lượng ở dòng %l. Hãy kiểm tra xem có đúng tệp không.",
		"The archive %s exceeds the size limit at line %l. Check that it is the right file.",
	}))
)

// Errors about a report that is to be included in the minutes. Package textfile
// sets the limits that the messages state.
var (
	// ErrReportFormat means that a file is of a type that cannot be included.
	ErrReportFormat = newUsageSentinel("not a .docx, .md or .txt file", lang.Text{
		"%s không phải là tệp .docx, .md hay .txt. Hãy mở bằng Word rồi lưu thành .docx.",
		"%s is not a .docx, .md or .txt file. Open it in Word and save it as .docx.",
	})
	// ErrReportPDF means that a report is a PDF.
	ErrReportPDF = newUsageSentinel("the report is a PDF", lang.Text{
		"%s là tệp PDF, không chèn được. Hãy xin tệp Word, hoặc chép phần chữ rồi dán vào.",
		"%s is a PDF, which cannot be included. Ask for the Word file, or copy the text and paste it.",
	})
	// ErrReportLocked means that a report is encrypted.
	ErrReportLocked = newUsageSentinel("the report has a password", lang.Text{
		"%s có mật khẩu. Hãy mở bằng Word, bỏ mật khẩu rồi lưu lại.",
		"%s is protected by a password. Open it in Word, remove the password and save it.",
	})
	// ErrReportDamaged means that a report cannot be read or parsed.
	ErrReportDamaged = newUsageSentinel("the report is damaged", lang.Text{
		"%s bị hỏng hoặc không đọc được. Hãy mở bằng Word rồi lưu lại, hoặc xin bản khác.",
		"%s is damaged or cannot be read. Open it in Word and save it again, or ask for another copy.",
	})
	// ErrReportEncoding means that the encoding of a text file is unclear.
	ErrReportEncoding = newUsageSentinel("the encoding of the report is unknown", lang.Text{
		"Không nhận ra bảng mã của %s. Hãy mở tệp rồi lưu lại theo UTF-8.",
		"The encoding of %s is not recognised. Open the file and save it as UTF-8.",
	})
	// ErrReportEmpty means that a report has no text.
	ErrReportEmpty = newUsageSentinel("the report has no text", lang.Text{
		"%s không có chữ để chèn, còn hình ảnh thì không chèn được. Hãy chọn tệp khác.",
		"%s has no text to include, and pictures cannot be included. Choose another file.",
	})
	// ErrReportLarge means that a report's file is too large.
	ErrReportLarge = newUsageSentinel("the report's file is too large", lang.Text{
		"%s quá lớn (tối đa 64 MiB với tệp Word, 4 MiB với tệp chữ). " +
			"Hãy bỏ bớt hình ảnh hoặc chia thành nhiều tệp.",
		"%s is too large (the limit is 64 MiB for Word and 4 MiB for text). Remove its pictures or split it.",
	})
	// ErrReportUnpacked means that a report's structure is too large to parse.
	ErrReportUnpacked = newUsageSentinel("the report unpacks to too much", lang.Text{
		"%s quá phức tạp hoặc giải nén ra hơn 32 MiB. Hãy chép phần cần dùng sang tệp mới.",
		"%s is too complex, or unpacks to more than 32 MiB. Copy the part that you need to a new file.",
	})
	// ErrReportLong means that a report has too much text.
	ErrReportLong = newUsageSentinel("the report is too long", lang.Text{
		"%s dài hơn 50.000 từ hoặc 500.000 ký tự (ô gộp được tính ở từng hàng). Hãy chia thành nhiều tệp.",
		"%s has more than 50,000 words or 500,000 characters, counting a merged cell in each row. Split it into several files.",
	})
)

// Warnings about problems that the store found but can work with. See
// Store.Warnings.
var (
	// ErrMetaLost warns that one of the database's two meta pages is
	// unreadable. If it was the newer page, the last change is lost.
	ErrMetaLost = newSentinel("one of the two head pages of the database is unreadable", lang.Text{
		"Một phần của %s không đọc được nên thay đổi cuối cùng có thể đã mất. Hãy sao lưu ngay.",
		"Part of %s is unreadable, so the last change may be lost. Make a backup now.",
	})
	// ErrEventRestored warns that damage to one of bbolt's meta pages lost an
	// event, which was then found elsewhere in the file and restored.
	ErrEventRestored = newSentinel("an event lost with a head page was put back", lang.Text{
		"Đã khôi phục một bản ghi bị mất trong %s. Hãy sao lưu ngay.",
		"A lost event in %s has been recovered. Make a backup now.",
	})
	// ErrUnclosed warns that an archive has the first version of the format.
	// That version cannot show whether the record is complete, or that it
	// belongs to the meeting's ID.
	ErrUnclosed = newSentinel("an archive of the first form cannot tell whether it is whole", lang.Text{
		"%s do phiên bản cũ tạo ra nên không kiểm tra được mã hội nghị và tệp có đầy đủ hay không. " +
			"Nếu còn cơ sở dữ liệu, hãy tạo lại tệp bằng “thuky archive”.",
		"%s was written by an older version, so its completeness and meeting ID cannot be checked. " +
			"If you still have the database, create the file again with “thuky archive”.",
	})
	// ErrDraftLost warns that a saved draft or setting is damaged and cannot be
	// used.
	ErrDraftLost = newSentinel("a draft or a setting is damaged", lang.Text{
		"Một bản nháp trong %s bị hỏng và không dùng được. Hãy nhập lại.",
		"A draft in %s is damaged and cannot be used. Enter it again.",
	})
)
