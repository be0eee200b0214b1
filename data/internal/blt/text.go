package blt

import "thuky/meeting/lang"

// The problems that an Error can report.
var (
	longLineText = lang.Text{
		"dòng này dài hơn 1 MiB. Hãy kiểm tra xem có đúng tệp BLT không",
		"this line is longer than 1 MiB. Check that it is a BLT file",
	}
	headerText = lang.Text{
		"dòng đầu của tệp BLT phải ghi số ứng viên và số chỉ tiêu, ví dụ 5 3",
		"the first line of a BLT file must give the numbers of candidates and seats, such as 5 3",
	}
	tooManyCandidatesText = lang.Text{
		"có hơn %d ứng viên. Hãy kiểm tra số đầu tiên", "there are more than %d candidates. Check the first number",
	}
	tooManySeatsText = lang.Text{
		"có %d chỉ tiêu nhưng chỉ có %d ứng viên. Hãy ghi số ứng viên trước, số chỉ tiêu sau",
		"there are %d seats but only %d candidate(s). Give the number of candidates first, then the seats",
	}
	settingText = lang.Text{
		"không hiểu %q. Hãy ghi các ứng viên đã rút bằng số âm trên một dòng riêng, ví dụ -2 -5",
		"%q is not understood. List withdrawn candidates as negative numbers on their own line, such as -2 -5",
	}
	allWithdrawnText = lang.Text{
		"mọi ứng viên đều đã rút. Hãy kiểm tra các số âm ở trên",
		"every candidate has withdrawn. Check the negative numbers above",
	}
	identifierText = lang.Text{
		"mã trong ngoặc đơn chỉ dành cho một phiếu. Hãy ghi số 1 sau mã",
		"an identifier in brackets belongs to one ballot paper. Put the count 1 after it",
	}
	notCountText = lang.Text{
		"%q không phải là số phiếu. Hãy bắt đầu dòng bằng một số nguyên, hoặc thêm một dòng chỉ có số 0 trước các tên",
		"%q is not a number of ballot papers. Begin the line with a whole number, or put a line with only 0 before " +
			"the names",
	}
	tooManyPapersText = lang.Text{
		"có hơn %d phiếu. Hãy kiểm tra số đầu dòng",
		"there are more than %d ballot papers. Check the first number on the line",
	}
	notCandidateText = lang.Text{
		"%q không phải là số của ứng viên nào. Hãy ghi một số từ 1 đến %d",
		"%q is not a candidate's number. Use a number from 1 to %d",
	}
	repeatedText = lang.Text{
		"ứng viên số %d được xếp hai lần. Hãy xóa bớt một", "candidate %d is ranked twice. Remove one",
	}
	noZeroText = lang.Text{
		"dòng phiếu phải kết thúc bằng số 0. Hãy thêm số 0, hoặc kiểm tra xem tệp có bị cắt không",
		"a line of ballot papers must end with 0. Add it, or check that the file is complete",
	}
	afterZeroText = lang.Text{
		"có %q sau số 0 kết thúc phiếu. Hãy xóa đi hoặc chuyển sang dòng mới",
		"%q follows the 0 that ends the ballot paper. Delete it or move it to a new line",
	}
	noEndText = lang.Text{
		"tệp kết thúc khi chưa có dòng chỉ có số 0 và tên các ứng viên. Hãy kiểm tra xem tệp có bị cắt không",
		"the file ends before the line with only 0 and the candidates' names. Check that it is complete",
	}
	earlyEndText = lang.Text{
		"còn phiếu sau dòng chỉ có số 0, vốn là dòng kết thúc các phiếu. Hãy xóa dòng số 0 ở trên",
		"ballot papers follow the line with only 0, which should end them. Delete that line",
	}
	fewNamesText = lang.Text{
		"sau các phiếu phải có %d tên rồi đến tiêu đề, nhưng chỉ có %d dòng. Hãy thêm các dòng còn thiếu",
		"%d name(s) and a title must follow the ballot papers, but there are only %d line(s). Add the missing lines",
	}
	encodingText = lang.Text{
		"không đọc được các chữ trên dòng này. Hãy lưu lại tệp theo UTF-8",
		"the letters on this line cannot be read. Save the file as UTF-8",
	}
	unclosedQuoteText = lang.Text{
		"dòng này mở bằng dấu ngoặc kép nhưng không đóng. Hãy thêm dấu đóng ở cuối dòng",
		"this line begins with a quote but does not end with one. Add the closing quote",
	}
	emptyNameText = lang.Text{"ứng viên này chưa có tên. Hãy ghi tên", "this candidate has no name. Enter one"}
	sameNameText  = lang.Text{
		"tên %q trùng với tên ở dòng %d. Hãy sửa để phân biệt hai tên",
		"%q is the same name as on line %d. Make the names distinct",
	}
)
