<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<w:document xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main" xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships"><w:body>
<w:tbl><w:tblPr><w:tblStyle w:val="Frame"/><w:tblW w:w="14003" w:type="dxa"/><w:tblLayout w:type="fixed"/></w:tblPr><w:tblGrid><w:gridCol w:w="6001"/><w:gridCol w:w="8002"/></w:tblGrid>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="6001" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="Agency"/></w:pPr><w:r><w:t xml:space="preserve">CỤM THI ĐUA SỐ 1</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Rule"/><w:keepNext/><w:ind w:left="2558" w:right="2558"/></w:pPr></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="8002" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="Nation"/></w:pPr><w:r><w:t xml:space="preserve">CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Motto"/></w:pPr><w:r><w:t xml:space="preserve">Độc lập - Tự do - Hạnh phúc</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Rule"/><w:keepNext/><w:ind w:left="2408" w:right="2408"/></w:pPr></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="6001" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="Number"/></w:pPr><w:r><w:t xml:space="preserve">Số: ……/BĐ-CTĐ1</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="8002" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="PlaceDate"/></w:pPr><w:r><w:t xml:space="preserve">Hà Nội, ngày 05 tháng 01 năm 2021</w:t></w:r></w:p>
</w:tc>
</w:tr>
</w:tbl>
<w:p><w:pPr><w:pStyle w:val="AfterTable"/><w:keepNext/></w:pPr></w:p>
<w:p><w:pPr><w:pStyle w:val="Title"/></w:pPr><w:r><w:t xml:space="preserve">BẢNG ĐIỂM</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Subtitle"/></w:pPr><w:r><w:t xml:space="preserve">Thi đua năm 2020 của Cụm thi đua số 1</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Rule"/><w:keepNext/><w:spacing w:after="240"/><w:ind w:left="6047" w:right="6047"/></w:pPr></w:p>
<w:p><w:pPr><w:pStyle w:val="Notice"/></w:pPr><w:r><w:t xml:space="preserve">(Kèm theo Tờ trình số 05/TTr-CTĐ1 ngày 05 tháng 01 năm 2021)</w:t></w:r></w:p>
<w:tbl><w:tblPr><w:tblStyle w:val="TableGrid"/><w:tblW w:w="14003" w:type="dxa"/><w:tblLayout w:type="fixed"/></w:tblPr><w:tblGrid><w:gridCol w:w="666"/><w:gridCol w:w="4001"/><w:gridCol w:w="1334"/><w:gridCol w:w="1333"/><w:gridCol w:w="1334"/><w:gridCol w:w="1334"/><w:gridCol w:w="1333"/><w:gridCol w:w="1334"/><w:gridCol w:w="1334"/></w:tblGrid>
<w:tr><w:trPr><w:cantSplit/><w:tblHeader/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="666" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/></w:pPr><w:r><w:t xml:space="preserve">STT</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="4001" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/></w:pPr><w:r><w:t xml:space="preserve">Đơn vị</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/></w:pPr><w:r><w:t xml:space="preserve">Điểm chuẩn</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1333" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/></w:pPr><w:r><w:t xml:space="preserve">Tự chấm</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/></w:pPr><w:r><w:t xml:space="preserve">Thẩm định</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/></w:pPr><w:r><w:t xml:space="preserve">Thưởng</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1333" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/></w:pPr><w:r><w:t xml:space="preserve">Trừ</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/></w:pPr><w:r><w:t xml:space="preserve">Tổng</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableHead"/></w:pPr><w:r><w:t xml:space="preserve">Xếp hạng</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="666" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">1</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="4001" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Văn phòng Bộ</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">1.000</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1333" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">982,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">975</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">10</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1333" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">-2,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">982,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">1</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="666" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">2</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="4001" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Vụ Pháp luật hình sự - hành chính</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">1.000</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1333" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">982,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">975</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">10</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1333" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">-2,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">982,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">2</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="666" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">3</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="4001" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Vụ Pháp luật dân sự - kinh tế</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">1.000</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1333" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">982,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">975</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">10</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1333" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">-2,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">982,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">3</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="666" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">4</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="4001" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Vụ Tổ chức cán bộ</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">1.000</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1333" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">982,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">975</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">10</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1333" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">-2,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">982,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">4</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="666" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="4001" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Vụ Các vấn đề chung về xây dựng pháp luật</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">1.000</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1333" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">982,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">975</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">10</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1333" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">-2,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">982,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">5</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="666" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">6</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="4001" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Cục Kế hoạch - Tài chính</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">1.000</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1333" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">982,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">975</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">10</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1333" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">-2,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">982,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">6</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="666" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">7</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="4001" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Vụ Pháp luật quốc tế</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">1.000</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1333" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">982,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">975</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">10</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1333" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">-2,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">982,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">7</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="666" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">8</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="4001" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Cục Công tác phía Nam</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">1.000</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1333" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">982,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">975</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">10</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1333" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">-2,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">982,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">8</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="666" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">9</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="4001" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Vụ Hợp tác quốc tế</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">1.000</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1333" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">982,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">975</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">10</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1333" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">-2,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">982,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">9</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="666" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">10</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="4001" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Thanh tra Bộ</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">1.000</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1333" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">982,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">975</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">10</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1333" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">-2,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">982,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">10</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="666" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">11</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="4001" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/></w:pPr><w:r><w:t xml:space="preserve">Cục Công nghệ thông tin</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">1.000</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1333" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">982,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">975</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">10</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1333" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">-2,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">982,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">11</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="666" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">12</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="4001" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Vụ Thi đua - Khen thưởng</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">1.000</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1333" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">982,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">975</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">10</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1333" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">-2,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">982,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">12</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="666" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="center"/></w:pPr><w:r><w:t xml:space="preserve">13</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="4001" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">Văn phòng Đảng - Đoàn thể</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">1.000</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1333" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">982,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">975</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">10</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1333" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">-2,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">982,5</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="1334" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="TableText"/><w:keepNext/><w:jc w:val="right"/></w:pPr><w:r><w:t xml:space="preserve">13</w:t></w:r></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="14003" w:type="dxa"/><w:gridSpan w:val="9"/><w:tcBorders><w:left w:val="nil"/><w:bottom w:val="nil"/><w:right w:val="nil"/></w:tcBorders><w:tcMar><w:left w:w="0" w:type="dxa"/><w:right w:w="0" w:type="dxa"/></w:tcMar></w:tcPr><w:p><w:pPr><w:pStyle w:val="AfterTable"/></w:pPr></w:p>
<w:tbl><w:tblPr><w:tblStyle w:val="Frame"/><w:tblW w:w="14003" w:type="dxa"/><w:tblLayout w:type="fixed"/></w:tblPr><w:tblGrid><w:gridCol w:w="4667"/><w:gridCol w:w="4668"/><w:gridCol w:w="4668"/></w:tblGrid>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="4667" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="Office"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">NGƯỜI LẬP BẢNG</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Signer"/></w:pPr></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="4668" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="Office"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">TỔ TRƯỞNG TỔ KIỂM PHIẾU</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="SignatureHint"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">(Ký, ghi rõ họ tên)</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Signer"/></w:pPr></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="4668" w:type="dxa"/></w:tcPr><w:p><w:pPr><w:pStyle w:val="Office"/><w:keepNext/></w:pPr><w:r><w:t xml:space="preserve">TRƯỞNG CỤM</w:t></w:r></w:p>
<w:p><w:pPr><w:pStyle w:val="Signer"/></w:pPr><w:r><w:t xml:space="preserve">Bạch Quốc An</w:t></w:r></w:p>
</w:tc>
</w:tr>
</w:tbl>
<w:p><w:pPr><w:pStyle w:val="TextEnd"/></w:pPr></w:p>
</w:tc>
</w:tr>
</w:tbl>
<w:p><w:pPr><w:pStyle w:val="TextEnd"/></w:pPr></w:p>
<w:sectPr><w:headerReference w:type="first" r:id="header1"/><w:headerReference w:type="default" r:id="header2"/><w:pgSz w:w="16838" w:h="11906" w:orient="landscape"/><w:pgMar w:top="1134" w:right="1134" w:bottom="1134" w:left="1701" w:header="567" w:footer="567" w:gutter="0"/><w:pgNumType w:fmt="decimal" w:start="1"/><w:titlePg/></w:sectPr></w:body></w:document>