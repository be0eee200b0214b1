<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<w:document xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main" xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships"><w:body>
<w:tbl><w:tblPr><w:tblStyle w:val="Frame"/><w:tblW w:w="9071" w:type="dxa"/><w:tblLayout w:type="fixed"/></w:tblPr><w:tblGrid><w:gridCol w:w="3888"/><w:gridCol w:w="5183"/></w:tblGrid>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="3888" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="Superior"/></w:pPr><w:r><w:t xml:space="preserve">TRƯỜNG THCS CẦU VỒNG</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Agency"/></w:pPr><w:r><w:t xml:space="preserve">TỔ SỬ - ĐỊA</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Rule"/><w:keepNext/><w:ind w:left="1670" w:right="1670"/></w:pPr></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="5183" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="Nation"/></w:pPr><w:r><w:t xml:space="preserve">CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Motto"/></w:pPr><w:r><w:t xml:space="preserve">Độc lập - Tự do - Hạnh phúc</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Rule"/><w:keepNext/><w:ind w:left="999" w:right="999"/></w:pPr></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="3888" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="Number"/></w:pPr><w:r><w:t xml:space="preserve">Số: 05/BB-TSĐ</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="5183" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="PlaceDate"/></w:pPr><w:r><w:t xml:space="preserve">Bến Mây, ngày 09 tháng 01 năm 2031</w:t></w:r></w:p>
</w:tc>
</w:tr>
</w:tbl>
<w:p><w:pPr><w:pStyle w:val="AfterTable"/><w:keepNext/></w:pPr></w:p>
<w:p><w:pPr><w:pStyle w:val="Title"/></w:pPr><w:r><w:t xml:space="preserve">BIÊN BẢN</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Subtitle"/></w:pPr><w:r><w:t xml:space="preserve">Họp tổ chuyên môn tháng 01 năm 2031 (chuẩn bị học kỳ II)</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Rule"/><w:keepNext/><w:spacing w:after="240"/><w:ind w:left="3113" w:right="3113"/></w:pPr></w:p>
<w:p><w:pPr><w:pStyle w:val="BodyText"/></w:pPr><w:r><w:t xml:space="preserve">Tổ Sử - Địa họp lúc 14 giờ 15, ngày 09 tháng 01 năm 2031, tại phòng bản đồ.</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="ListParagraph"/><w:numPr><w:ilvl w:val="0"/><w:numId w:val="1"/></w:numPr></w:pPr><w:r><w:rPr><w:b/><w:bCs/></w:rPr><w:t xml:space="preserve">Chủ trì:</w:t></w:r><w:r><w:t xml:space="preserve"> Cô Hoa Thị Mai, Tổ trưởng. </w:t></w:r><w:r><w:rPr><w:b/><w:bCs/></w:rPr><w:t xml:space="preserve">Thư ký:</w:t></w:r><w:r><w:t xml:space="preserve"> Thầy Hoa Văn Tùng, giáo viên Địa lí.</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Heading1"/></w:pPr><w:r><w:t xml:space="preserve">I. PHỔ BIẾN VĂN BẢN</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="ListParagraph"/><w:keepNext/><w:numPr><w:ilvl w:val="0"/><w:numId w:val="2"/></w:numPr></w:pPr><w:r><w:rPr><w:b/><w:bCs/></w:rPr><w:t xml:space="preserve">Kế hoạch số 11/KH-CV ngày 03/01/2031 của nhà trường về học kỳ II</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="ListParagraph"/><w:numPr><w:ilvl w:val="1"/><w:numId w:val="2"/></w:numPr></w:pPr><w:r><w:rPr><w:b/><w:bCs/></w:rPr><w:t xml:space="preserve">Nội dung chính:</w:t></w:r><w:r><w:t xml:space="preserve"> Mỗi khối có một buổi học ngoài lớp.</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="ListParagraph"/><w:numPr><w:ilvl w:val="1"/><w:numId w:val="2"/></w:numPr></w:pPr><w:r><w:rPr><w:b/><w:bCs/></w:rPr><w:t xml:space="preserve">Việc của tổ:</w:t></w:r><w:r><w:t xml:space="preserve"> Chọn địa điểm cho khối 6 và khối 7.</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="ListParagraph"/><w:numPr><w:ilvl w:val="2"/><w:numId w:val="2"/></w:numPr></w:pPr><w:r><w:t xml:space="preserve">Khối 6 còn nhỏ, mỗi lớp cần thêm hai phụ huynh đi cùng; danh sách xem tại </w:t></w:r><w:hyperlink r:id="link1"><w:r><w:rPr><w:rStyle w:val="Hyperlink"/></w:rPr><w:t xml:space="preserve">https://example.org/khoi-6</w:t></w:r></w:hyperlink><w:r><w:t xml:space="preserve"> trước Tết.</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="ListParagraph"/><w:numPr><w:ilvl w:val="3"/><w:numId w:val="2"/></w:numPr></w:pPr><w:r><w:t xml:space="preserve">Gửi giấy mời trước một tuần.</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="ListParagraph"/><w:keepNext/><w:numPr><w:ilvl w:val="0"/><w:numId w:val="2"/></w:numPr></w:pPr><w:r><w:rPr><w:b/><w:bCs/></w:rPr><w:t xml:space="preserve">Thông báo số 12/TB-CV ngày 06/01/2031 của nhà trường về kiểm kê</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="ListParagraph"/><w:numPr><w:ilvl w:val="1"/><w:numId w:val="3"/></w:numPr></w:pPr><w:r><w:t xml:space="preserve">Kiểm kê đồ dùng dạy học trước kỳ nghỉ Tết.</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="ListParagraph"/><w:numPr><w:ilvl w:val="1"/><w:numId w:val="4"/></w:numPr></w:pPr><w:r><w:t xml:space="preserve">Lập danh mục bản đồ cần thay.</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Heading1"/></w:pPr><w:r><w:t xml:space="preserve">II. NHÌN LẠI THÁNG 12</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="ListParagraph"/><w:keepNext/><w:numPr><w:ilvl w:val="0"/><w:numId w:val="5"/></w:numPr></w:pPr><w:r><w:rPr><w:b/><w:bCs/></w:rPr><w:t xml:space="preserve">Chuyên môn</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="ListParagraph"/><w:keepNext/><w:numPr><w:ilvl w:val="1"/><w:numId w:val="5"/></w:numPr></w:pPr><w:r><w:t xml:space="preserve">Đã chấm và trả hết bài cuối học kỳ I. Phân công học kỳ II như sau:</w:t></w:r></w:p>
<w:tbl><w:tblPr><w:tblStyle w:val="TableGrid"/><w:tblW w:w="9071" w:type="dxa"/><w:tblLayout w:type="fixed"/></w:tblPr><w:tblGrid><w:gridCol w:w="784"/><w:gridCol w:w="1837"/><w:gridCol w:w="1530"/><w:gridCol w:w="2173"/><w:gridCol w:w="1318"/><w:gridCol w:w="1429"/></w:tblGrid>
<w:tr><w:trPr><w:cantSplit/><w:tblHeader/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="784" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableHead"/></w:pPr><w:r><w:t xml:space="preserve">STT</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1837" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableHead"/></w:pPr><w:r><w:t xml:space="preserve">Giáo viên</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1530" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableHead"/></w:pPr><w:r><w:t xml:space="preserve">Môn, khối</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="2173" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableHead"/></w:pPr><w:r><w:t xml:space="preserve">Kiêm nhiệm</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1318" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableHead"/></w:pPr><w:r><w:t xml:space="preserve">Tiết/tuần</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1429" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableHead"/></w:pPr><w:r><w:t xml:space="preserve">Ghi chú</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="784" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">1</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1837" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Hoa Thị Mai</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1530" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Lịch sử 8, 9</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="2173" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Tổ trưởng</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1318" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">15</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1429" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:keepNext/></w:pPr></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="784" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">2</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1837" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Hoa Văn Tùng</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1530" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Địa lí 8, 9</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="2173" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Thư ký tổ</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1318" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">17</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1429" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:keepNext/></w:pPr></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="784" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">3</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1837" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Hoa Thị Cúc</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1530" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Lịch sử 6, 7</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="2173" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Chủ nhiệm 6A</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1318" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">14</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1429" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:keepNext/></w:pPr></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="784" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">4</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1837" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/></w:pPr><w:r><w:t xml:space="preserve">Hoa Văn Trúc</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1530" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/></w:pPr><w:r><w:t xml:space="preserve">Địa lí 6, 7</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="2173" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/></w:pPr><w:r><w:t xml:space="preserve">Giữ phòng bản đồ</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1318" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">17</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1429" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="WideTableText"/></w:pPr><w:r><w:t xml:space="preserve">Từ tuần 20</w:t></w:r></w:p>
</w:tc>
</w:tr>
</w:tbl>
<w:p><w:pPr><w:pStyle w:val="AfterTable"/></w:pPr></w:p>
<w:p><w:pPr><w:pStyle w:val="ListParagraph"/><w:numPr><w:ilvl w:val="1"/><w:numId w:val="5"/></w:numPr></w:pPr><w:r><w:t xml:space="preserve">Hai nhóm môn đã dự giờ của nhau 06 tiết.</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="ListParagraph"/><w:keepNext/><w:numPr><w:ilvl w:val="0"/><w:numId w:val="5"/></w:numPr></w:pPr><w:r><w:rPr><w:b/><w:bCs/></w:rPr><w:t xml:space="preserve">Thi đua:</w:t></w:r><w:r><w:t xml:space="preserve"> 04/04 thành viên xếp loại Tốt.</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Heading1"/></w:pPr><w:r><w:t xml:space="preserve">IV. THẢO LUẬN</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Heading2"/></w:pPr><w:r><w:t xml:space="preserve">1. Buổi học ngoài lớp</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Heading3"/></w:pPr><w:r><w:t xml:space="preserve">a) Địa điểm</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Heading4"/></w:pPr><w:r><w:t xml:space="preserve">Khối 7</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Heading5"/></w:pPr><w:r><w:t xml:space="preserve">Ý kiến</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="BodyText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Thầy Hoa Văn Trúc (Địa lí) đề nghị:</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Quote"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Nên ra bến đò cũ để học sinh tập đo dòng chảy, rồi về lớp vẽ lại khúc sông theo số liệu đã đo.</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="BodyText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Cuộc họp kết thúc lúc 15 giờ 50. Thư ký đọc lại biên bản, không ai đề nghị sửa./.</w:t></w:r></w:p>
<w:tbl><w:tblPr><w:tblStyle w:val="Frame"/><w:tblW w:w="9071" w:type="dxa"/><w:tblLayout w:type="fixed"/></w:tblPr><w:tblGrid><w:gridCol w:w="4535"/><w:gridCol w:w="4536"/></w:tblGrid>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="4535" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="Office"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">THƯ KÝ</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Signer"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Hoa Văn Tùng</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="4536" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="Office"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">CHỦ TRÌ</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Signer"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Hoa Thị Mai</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="9071" w:type="dxa"/><w:gridSpan w:val="2"/><w:tcBorders><w:left w:val="nil"/><w:bottom w:val="nil"/><w:right w:val="nil"/></w:tcBorders><w:tcMar><w:left w:w="0" w:type="dxa"/><w:right w:w="0" w:type="dxa"/></w:tcMar></w:tcPr><w:p><w:pPr><w:pStyle w:val="SentTo"/></w:pPr><w:r><w:t xml:space="preserve">Nơi nhận:</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Receivers"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">- Hiệu trưởng;</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Receivers"/></w:pPr><w:r><w:t xml:space="preserve">- Lưu: tổ.</w:t></w:r></w:p>
</w:tc>
</w:tr>
</w:tbl>
<w:p><w:pPr><w:pStyle w:val="TextEnd"/></w:pPr></w:p>
<w:p><w:pPr><w:pStyle w:val="AnnexTitle"/><w:pageBreakBefore/></w:pPr><w:r><w:t xml:space="preserve">Phụ lục: Bản đồ cần thay</w:t></w:r></w:p>
<w:tbl><w:tblPr><w:tblStyle w:val="TableGrid"/><w:tblW w:w="9071" w:type="dxa"/><w:tblLayout w:type="fixed"/></w:tblPr><w:tblGrid><w:gridCol w:w="7413"/><w:gridCol w:w="1658"/></w:tblGrid>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="7413" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Bản đồ Việt Nam</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1658" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">5</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="7413" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Bản đồ thế giới</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1658" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">4</w:t></w:r></w:p>
</w:tc>
</w:tr>
</w:tbl>
<w:p><w:pPr><w:pStyle w:val="AfterTable"/></w:pPr></w:p>
<w:sectPr><w:headerReference w:type="first" r:id="header1"/><w:headerReference w:type="default" r:id="header2"/><w:pgSz w:w="11906" w:h="16838"/><w:pgMar w:top="1134" w:right="1134" w:bottom="1134" w:left="1701" w:header="567" w:footer="567" w:gutter="0"/><w:pgNumType w:fmt="decimal" w:start="1"/><w:titlePg/></w:sectPr></w:body></w:document>