package text

import "thuky/meeting/lang"

// Texts for attaching files.
var (
	AttachmentsName = &Command{
		Label: lang.Text{"tệp đính kèm", "attachments"},
		Synonyms: lang.Text{
			"đính kèm tệp, pdf, powerpoint, báo cáo thành tích, lưu bản đã ký, bản quét",
			"attach a file, pdf, powerpoint, board papers, save the signed minutes, signed copy, scan",
		},
	}
	AttachAdd  = lang.Text{"Đính kèm một tệp hoặc thư mục…", "Attach a file or a folder…"}
	AttachPick = lang.Text{
		"Chọn tệp hoặc thư mục, hoặc gõ đường dẫn", "Choose a file or a folder, or type its path",
	}
	AttachPickNone = lang.Text{
		"Gõ hoặc dán đường dẫn của tệp hoặc thư mục", "Type or paste the path of a file or a folder",
	}
	AttachWhose    = lang.Text{"“%s” thuộc về đâu?", "To what does “%s” belong?"}
	AttachTo       = lang.Text{"Đính kèm vào: %s", "Attach to: %s"}
	AttachTitle    = lang.Text{"Tên tài liệu", "Title"}
	AttachTitleUse = lang.Text{"Chỉ in trong mục lục của bản gộp.", "Only a pack or a dossier prints it."}
	AttachAsPDF    = lang.Text{
		"Tệp này được gửi nguyên vẹn. Để chiếu hoặc gộp, hãy lưu thành PDF.",
		"This file is sent as it is. To show or bind it, save it as a PDF.",
	}
	AttachToItem     = lang.Text{"mục", "item"}
	AttachToMember   = lang.Text{"đơn vị", "member"}
	AttachToDocument = lang.Text{"bản đã ký", "signed copy"}

	AttachFolder     = lang.Text{"Mỗi tệp thuộc về đâu?", "To what does each file belong?"}
	AttachFolderAll  = lang.Text{"Đính kèm %d tệp", "Attach %d file(s)"}
	AttachFolderNone = lang.Text{
		"Hãy chọn một tệp để cho biết nó thuộc về đâu.", "Choose a file, and say to what it belongs.",
	}
	AttachFolderLeave = lang.Text{"Không đính kèm", "Not attached"}
	AttachFolderEmpty = lang.Text{
		"Thư mục này không có tệp nào. Hãy chọn thư mục khác.", "This folder has no files. Choose another folder.",
	}

	AttachCopying = lang.Text{"Đang chép tệp; bạn có thể làm tiếp.", "Copying in the background. You can carry on."}
	AttachDone    = lang.Text{"Đã đính kèm %d tệp.", "Attached %d file(s)."}
	AttachKnown   = lang.Text{
		"Tệp đã đính kèm từ trước, và nay có trên máy này.", "It was attached already, and is on this computer.",
	}
	AttachReplaced  = lang.Text{"Đã thay tệp.", "The file was replaced."}
	AttachProblems  = lang.Text{"Cần xem lại tệp", "Check these files"}
	AttachOtherFile = lang.Text{
		"Đây không phải là tệp đã đính kèm. Để dùng tệp này, hãy chọn “Thay bằng tệp khác”.",
		"This is not the file that was attached. To use it, choose “Replace the file”.",
	}
	AttachLacksFonts = lang.Text{
		"Tệp “%s” không nhúng phông chữ, nên một số chữ có dấu có thể bị trống khi chiếu. Hãy lưu lại dưới dạng PDF/A.",
		"“%s” does not embed its fonts, so some accented letters may be blank on the projector. Save it as PDF/A.",
	}

	QuitAttaching = lang.Text{
		"Có tệp chưa đính kèm xong. Muốn giữ tệp, hãy nhấn Esc rồi chờ ở hội nghị của tệp ấy.",
		"A file is not attached yet. To keep it, press Esc and wait with its meeting open.",
	}

	FileAttachment     = lang.Text{"Tệp đính kèm", "An attachment"}
	FileAttachmentNote = lang.Text{"Giữ nguyên tệp, để chiếu hoặc gửi đi.", "It stays unchanged, to show or to send."}
)

// Texts for the list of attachments.
var (
	AttachmentPages   = lang.Text{"%d trang", "%d page(s)"}
	AttachmentMissing = lang.Text{"không có trên máy này", "not on this computer"}
	AttachmentLoose   = lang.Text{"chưa thuộc về đâu", "belongs to nothing"}
	AttachmentSecret  = lang.Text{"họp kín", "confidential"}
	AttachmentsOwed   = lang.Text{"Còn %d đơn vị chưa có tệp", "No file yet from %d member(s)"}

	AttachmentShow    = lang.Text{"Chiếu cho cả phòng", "Show it to the room"}
	AttachmentOpen    = lang.Text{"Mở bằng phần mềm khác", "Open it in its own program"}
	AttachmentFind    = lang.Text{"Tìm lại tệp…", "Find the file…"}
	AttachmentRename  = lang.Text{"Đổi tên…", "Rename it…"}
	AttachmentReown   = lang.Text{"Chuyển sang mục, đơn vị khác…", "Give it to another item or member…"}
	AttachmentEarlier = lang.Text{"Đưa lên trước", "Move it up"}
	AttachmentLater   = lang.Text{"Đưa xuống sau", "Move it down"}
	AttachmentReplace = lang.Text{"Thay bằng tệp khác…", "Replace the file…"}
	AttachmentRemove  = lang.Text{"Bỏ tệp đính kèm", "Remove it"}
	AttachmentRemoved = lang.Text{
		"Đã bỏ tệp đính kèm. Nhấn Ctrl+Z để hoàn tác.", "The attachment was removed. To undo that, press Ctrl+Z.",
	}

	AttachAnyway        = lang.Text{"vẫn chuyển", "move it anyway"}
	AttachmentPublishes = lang.Text{
		"Tệp này sẽ không còn là tài liệu họp kín.", "This file will no longer be confidential.",
	}
)

// Texts for showing and sending attachments.
var (
	SceneFile         = lang.Text{"tệp đính kèm", "attachment"}
	ShowAttachment    = lang.Text{"Chiếu “%s”", "Show “%s” to the room"}
	ShowLacksPictures = lang.Text{
		"Cửa sổ này không hiện được hình, nên phòng chỉ thấy tên tài liệu. Màn hình thứ hai thì hiện được các trang.",
		"This terminal cannot show pictures, so the room sees only the title. A second screen can show the pages.",
	}
	ShowByOpening = lang.Text{"mở bằng phần mềm khác", "open it in its own program"}
	BindingOf     = lang.Text{"Đang gộp: %d/%d trang…", "Binding: %d of %d page(s)…"}
	PackDetail    = lang.Text{"một tệp PDF", "one PDF"}
	DossierDetail = lang.Text{"ZIP và PDF", "ZIP and PDF"}
	PackNote      = lang.Text{
		"Gồm chương trình, biên bản lần trước và tệp đính kèm của các mục.",
		"Includes the agenda, the last minutes and the items' attachments.",
	}
	DossierNote = lang.Text{
		"Gồm Tờ trình và các văn bản, báo cáo kèm theo.", "Includes the proposal, and the documents and reports that it lists.",
	}
	PackKeywords = lang.Text{"gộp pdf, tài liệu", "board pack, bundle"}
)
